package dev.panopticon.core.sample;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The unmodifiable, ordered answers of a snapshot, which further snapshots need not copy. */
final class FixedAnswers extends AbstractMap<Query, Answer> {
  private final Map<Query, Answer> answers;
  private final Map<Query, Answer> view;

  private FixedAnswers(Map<Query, Answer> others) {
    this.answers = new LinkedHashMap<>(others);
    this.view = Collections.unmodifiableMap(answers);
  }

  static Map<Query, Answer> copyOf(Map<Query, Answer> answers) {
    return answers instanceof FixedAnswers ? answers : new FixedAnswers(answers);
  }

  @Override
  public @Nullable Answer get(@Nullable Object query) {
    return answers.get(query);
  }

  @Override
  public Answer getOrDefault(@Nullable Object query, Answer otherwise) {
    return answers.getOrDefault(query, otherwise);
  }

  @Override
  public boolean containsKey(@Nullable Object query) {
    return answers.containsKey(query);
  }

  @Override
  public void forEach(BiConsumer<? super Query, ? super Answer> action) {
    answers.forEach(action);
  }

  @Override
  public Set<Query> keySet() {
    return view.keySet();
  }

  @Override
  public Collection<Answer> values() {
    return view.values();
  }

  @Override
  public Set<Entry<Query, Answer>> entrySet() {
    return view.entrySet();
  }
}
