package dev.panopticon.core.insight;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Searches for the smallest sets of nodes whose loss is critical.
 *
 * <p>Only the number of nodes taken from each class matters. Supersets of a critical set are
 * skipped, so every result is minimal.
 */
final class CriticalSets {
  /** The maximum number of sets to examine. It covers all pairs of 300 different nodes. */
  static final int MAX_SETS = 50_000;

  /** The maximum number of samples and components that the search may evaluate again. */
  static final int MAX_WORK = 10_000_000;

  /** The lower work limit after a critical set was found, when the margin is already known. */
  static final int MAX_WORK_AFTER_FIRST_RESULT = 200_000;

  private final NodeLossRatings model;
  private final int workLimit;
  private final List<List<Integer>> classes;

  /** For each class, the number of nodes in it and in all later classes. */
  private final int[] left;

  /** The set that is looked at, and the same as a number for each class. */
  private final Deque<Taken> taken = new ArrayDeque<>();

  private final int[] counts;

  /** The set that was looked at last, as a number for each class, and as parts. */
  private final int[] lostCounts;

  private List<Taken> last = List.of();

  private final List<List<Taken>> found = new ArrayList<>();

  /** The critical sets found so far, by the last class that they take nodes from. */
  private final Map<Integer, List<List<Taken>>> foundByEnd = new HashMap<>();

  private int examined;
  private double[] ways = {1};
  private int maxWork;
  private boolean isCutShort;

  /**
   * A number of nodes from one class.
   *
   * @param place the place of the class
   * @param count how many, 1 or more
   */
  record Taken(int place, int count) {}

  CriticalSets(NodeLossRatings model, List<List<String>> classes, int workLimit) {
    this.workLimit = workLimit;
    this.model = model;
    this.classes =
        classes.stream().map(like -> like.stream().map(model.places()::place).toList()).toList();
    this.counts = new int[classes.size()];
    this.lostCounts = new int[classes.size()];
    this.left = new int[classes.size() + 1];
    for (int place = classes.size() - 1; place >= 0; place--) {
      left[place] = left[place + 1] + classes.get(place).size();
    }
  }

  /**
   * Searches by size.
   *
   * @param safe the size up to which no set is critical; -1 if the empty one is
   */
  CriticalSets search(int safe) {
    if (safe < 0) {
      found.add(List.of());
      examined = left[0];
      return this;
    }
    double examinedSets = 0;
    for (examined = safe; examined < left[0]; examined++) {
      double sets = setsOf(examined + 1);
      boolean exceedsWorkLimit =
          examinedSets > 0 && sets * model.work() / examinedSets > 2.0 * workLimit;
      examinedSets += sets;
      if (examinedSets > MAX_SETS || exceedsWorkLimit) {
        break;
      }
      maxWork = found.isEmpty() ? workLimit : MAX_WORK_AFTER_FIRST_RESULT;
      extend(0, examined + 1);
      if (isCutShort) {
        break;
      }
    }
    return this;
  }

  /**
   * Returns the number of sets of a size, or any that is too many. It grows towards half the nodes.
   */
  private double setsOf(int size) {
    int mirrored = Math.min(size, left[0] - size);
    while (mirrored >= ways.length && ways[ways.length - 1] <= MAX_SETS) {
      ways = ways(2 * ways.length);
    }
    return ways[Math.min(mirrored, ways.length - 1)];
  }

  /** Returns the number of ways to choose each number of nodes, from 0 to {@code most}. */
  private double[] ways(int most) {
    double[] all = new double[most + 1];
    all[0] = 1;
    for (List<Integer> like : classes) {
      double[] before = all.clone();
      double sum = 0;
      for (int size = 0; size <= most; size++) {
        sum += before[size] - (size > like.size() ? before[size - like.size() - 1] : 0);
        all[size] = sum;
      }
    }
    return all;
  }

  /** Returns up to which size every set was looked at. */
  int examined() {
    return examined;
  }

  /** Returns the minimal sets. */
  List<List<Taken>> found() {
    return found;
  }

  /** Examines all ways to take {@code size} nodes from this class and later ones. */
  private void extend(int from, int size) {
    for (int place = from; size <= left[place] && place < counts.length; place++) {
      int fewest = Math.max(1, size - left[place + 1]);
      for (int count = Math.min(size, classes.get(place).size()); count >= fewest; count--) {
        counts[place] = count;
        if (!containsCriticalSet(place)) {
          taken.addLast(new Taken(place, count));
          if (count == size) {
            examineCurrentSet();
          } else {
            extend(place + 1, size - count);
          }
          taken.removeLast();
        }
      }
      counts[place] = 0;
    }
  }

  /** Returns whether the set holds a critical one that ends with this class. */
  private boolean containsCriticalSet(int end) {
    return foundByEnd.getOrDefault(end, List.of()).stream()
        .anyMatch(set -> set.stream().allMatch(part -> part.count() <= counts[part.place()]));
  }

  private void examineCurrentSet() {
    isCutShort = model.work() > maxWork;
    if (isCutShort) {
      return;
    }
    List<Taken> now = List.copyOf(taken);
    last.forEach(part -> lose(part.place(), counts[part.place()]));
    now.forEach(part -> lose(part.place(), part.count()));
    last = now;
    if (model.isCritical()) {
      found.add(now);
      int end = now.get(now.size() - 1).place();
      foundByEnd.computeIfAbsent(end, place -> new ArrayList<>()).add(now);
    }
  }

  /** Changes how many nodes of a class are lost; most are the same as in the last set. */
  private void lose(int place, int count) {
    int before = lostCounts[place];
    for (int i = Math.min(before, count); i < Math.max(before, count); i++) {
      model.flip(classes.get(place).get(i));
    }
    lostCounts[place] = count;
  }
}
