package dev.panopticon.samples.cli.watch;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a number of repetitions. */
final class CountConverter implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new TypeConversionException(
          "must be a whole number of at least 1, was '%s'".formatted(text));
    }
    return Long.valueOf(text);
  }
}
