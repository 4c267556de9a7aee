package dev.panopticon.samples.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Standard output that reports write errors, which print streams hide. */
public final class ResultStream extends PrintStream {
  private final Sink sink;
  private final BooleanSupplier isPipe;

  private ResultStream(Sink sink, boolean flushesLines, Charset charset, BooleanSupplier isPipe) {
    super(new BufferedOutputStream(sink), flushesLines, charset);
    this.sink = sink;
    this.isPipe = isPipe;
  }

  /** Returns a stream in UTF-8 that is not a pipe. */
  public static ResultStream to(OutputStream out) {
    return new ResultStream(new Sink(out), true, UTF_8, () -> false);
  }

  /**
   * Returns the standard output of this process, in the encoding of the terminal, or in UTF-8 for
   * pipes and files.
   */
  static ResultStream ofThisProcess(boolean isTerminal) {
    return new ResultStream(
        new Sink(new FileOutputStream(FileDescriptor.out)),
        isTerminal,
        isTerminal ? ofTerminal() : UTF_8,
        StandardOutput::isPipe);
  }

  private static Charset ofTerminal() {
    return Charset.forName(System.getProperty("stdout.encoding"), UTF_8);
  }

  /** Flushes the stream, and returns the first write error; a closed pipe is not an error. */
  public Optional<String> writeError() {
    flush();
    IOException failure = sink.failure;
    return failure == null || isPipe.getAsBoolean()
        ? Optional.empty()
        : Optional.of(String.valueOf(failure.getMessage()));
  }

  /** Flushes the stream, and returns whether nothing reads it any more. */
  public boolean hasNoReader() {
    return checkError() || (isPipe.getAsBoolean() && StandardOutput.hasNoReader());
  }

  /** Remembers the first write error. */
  private static final class Sink extends FilterOutputStream {
    private @Nullable IOException failure;

    private Sink(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      try {
        out.write(bytes, from, count);
      } catch (IOException bad) {
        failure = failure == null ? bad : failure;
        throw bad;
      }
    }
  }
}
