package dev.panopticon.rules.internal.words;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Makes ids of components from the names of jobs. */
public final class Ids {
  private Ids() {}

  /** Returns a name in the form of an id: {@code node-exporter-prod}. */
  public static String of(String name) {
    String id =
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
    return id.isEmpty() || !Character.isLetter(id.charAt(0)) ? "job-" + id : id;
  }

  /**
   * Returns the id for one of several jobs of a system, with each word once: {@code redis-sessions}
   * or {@code shop-redis}.
   */
  public static String ofJob(String system, String job) {
    String name = ofUnknownJob(job);
    boolean namesSystem = ("-" + name).contains("-" + system);
    return words(namesSystem ? name : system + "-" + name).stream()
        .filter(word -> !word.isEmpty())
        .reduce((id, word) -> isRepeated(word, id) ? id : id + "-" + word)
        .orElseThrow();
  }

  /** The numbers of an address may be equal. */
  private static boolean isRepeated(String word, String id) {
    return Character.isLetter(word.charAt(0)) && words(id).contains(word);
  }

  /** Returns the id that earlier versions gave to one of several jobs of a system. */
  public static String formerlyOfJob(String system, String job) {
    String name = ofUnknownJob(job);
    return name.startsWith(system) ? name : system + "-" + name;
  }

  /** Returns the id for a job, without the word "exporter". */
  public static String ofUnknownJob(String job) {
    return of(job).replaceFirst("-exporter(?=-|$)", "");
  }

  /** Returns this id, with a number if it is taken. */
  public static String free(String id, Collection<String> taken) {
    String free = id;
    for (int i = 2; taken.contains(free); i++) {
      free = id + "-" + i;
    }
    return free;
  }

  /** Returns the words of a name, in lowercase. */
  public static List<String> words(String name) {
    return List.of(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+", -1));
  }
}
