package dev.panopticon.samples.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Calls lambdas and method references of every kind, and returns their results. */
public final class Lambdas implements Supplier<List<Object>> {
  private final List<Object> results = new ArrayList<>();

  private interface Named {
    String name();

    default Supplier<String> greeting() {
      return () -> "hello " + name();
    }

    static Supplier<Named> unknown() {
      return () -> () -> "unknown";
    }
  }

  private record Secret(String text) {
    private Supplier<String> doubled() {
      return () -> text + text;
    }
  }

  @Override
  public List<Object> get() {
    long wide = Long.MAX_VALUE - results.size();
    double fraction = 0.5 + results.size();
    results.add(((Supplier<String>) () -> wide + " " + fraction + " " + results.size()).get());
    results.add(Named.unknown().get().greeting().get());
    results.add(Stream.of("a").map(Secret::new).map(Secret::doubled).map(Supplier::get).toList());
    results.add(((IntFunction<String[]>) String[]::new).apply(2).length);
    results.add(((BiFunction<Integer, Integer, Integer>) Math::max).apply(1, 2));
    results.add(((IntToDoubleFunction) Math::sqrt).applyAsDouble(9));
    results.add(((LongSupplier) "four"::length).getAsLong());
    results.add(((ToLongFunction<Integer>) Long::reverse).applyAsLong(1));
    results.add(((ToIntFunction<Character>) Integer::bitCount).applyAsInt('a'));
    results.add(((Predicate<Optional<Boolean>>) Optional::get).test(Optional.of(true)));
    Stream.of("result", "ignored").forEach(results::add);
    results.add(stateless() == stateless());
    results.add(callWithWrongType());
    return results;
  }

  private static Runnable stateless() {
    return () -> {};
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static String callWithWrongType() {
    Function raw = (Function<String, String>) String::valueOf;
    try {
      return "returned " + raw.apply(1);
    } catch (ClassCastException expected) {
      return "refused";
    }
  }
}
