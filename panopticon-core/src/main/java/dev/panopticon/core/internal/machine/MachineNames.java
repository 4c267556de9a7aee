package dev.panopticon.core.internal.machine;

import dev.panopticon.core.internal.text.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Finds machines with two names, a short one and one with its domain: {@code node1} and {@code
 * node1.example.net}. Host names that differ only in letter case belong to one machine, too.
 *
 * <p>If a second name begins with {@code node1.}, the short name is ambiguous.
 */
public final class MachineNames {
  private static final int MAX_NAMED = 5;

  private final Set<String> names;
  private final Set<String> hosts;

  /** The usual spelling of each host, by its name in lower case. Empty if all are in lower case. */
  private final Map<String, String> spellings = new HashMap<>();

  /** The short name of each machine, by the long one. */
  private final Map<String, String> shortNames = new HashMap<>();

  /** The long names that a short one may belong to, where there are several. */
  private final Map<String, List<String>> ambiguous = new TreeMap<>();

  /**
   * Compares names.
   *
   * @param names of everything that may be a machine
   * @param hosts the names of those that samples come from; one of two names has to be among them
   */
  public MachineNames(Set<String> names, Set<String> hosts) {
    this.names = names;
    this.hosts = hosts;
    if (names.stream().allMatch(name -> name.equals(lowerCase(name)))) {
      findShortNames(names, hosts, UnaryOperator.identity());
      return;
    }
    hosts.forEach(host -> spellings.merge(lowerCase(host), host, MachineNames::later));
    Set<String> spelled = new HashSet<>();
    names.forEach(name -> spelled.add(spelling(name)));
    Map<String, String> all = new HashMap<>();
    spelled.forEach(name -> all.merge(lowerCase(name), name, MachineNames::later));
    findShortNames(spelled, hosts, prefix -> all.getOrDefault(lowerCase(prefix), prefix));
  }

  /** Returns the host of an address in the form in which hosts are compared. */
  public static String host(String address) {
    return lowerCase(Addresses.withoutPort(address));
  }

  /** Returns the host of an address without its domain. An IP address has no domain. */
  public static String shortName(String address) {
    String host = host(address);
    int dot = host.indexOf('.');
    return dot > 0 && isName(host.substring(0, dot)) ? host.substring(0, dot) : host;
  }

  /** The 10 in 10.0.0.5 is not the name of a machine. */
  private static boolean isName(String prefix) {
    return prefix.chars().anyMatch(Character::isLetter) && prefix.indexOf(':') < 0;
  }

  /** Prefers lower case, which sorts after upper case. */
  private static String later(String one, String other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private static String lowerCase(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private String spelling(String name) {
    return spellings.isEmpty() ? name : spellings.getOrDefault(lowerCase(name), name);
  }

  private void findShortNames(Set<String> names, Set<String> hosts, UnaryOperator<String> spell) {
    for (String name : names) {
      for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
        String shorter = spell.apply(name.substring(0, dot));
        if (names.contains(shorter)
            && isName(shorter)
            && (hosts.contains(shorter) || hosts.contains(name))) {
          ambiguous.computeIfAbsent(shorter, key -> new ArrayList<>()).add(name);
        }
      }
    }
    ambiguous.forEach((shorter, longer) -> {
      Collections.sort(longer);
      if (longer.size() == 1) {
        shortNames.put(longer.get(0), shorter);
      }
    });
    ambiguous.values().removeIf(longer -> longer.size() == 1);
  }

  /** Returns the name that stands for both names of a machine. */
  public String machine(String name) {
    String spelled = spelling(name);
    return shortNames.getOrDefault(spelled, spelled);
  }

  /** Returns the machine that a further name belongs to, or else that name. */
  String find(String name) {
    if (names.contains(name)) {
      return machine(name);
    }
    Set<String> all = new HashSet<>(names);
    all.add(name);
    MachineNames extended = new MachineNames(all, hosts);
    String wanted = extended.machine(name);
    return names.stream()
        .filter(known -> extended.machine(known).equals(wanted))
        .map(this::machine)
        .findAny()
        .orElse(name);
  }

  /** Returns a remark for each name that is lost with another one, or may be. */
  public List<String> remarks(Set<String> named) {
    Set<String> lost = spellings(named);
    List<String> remarks = new ArrayList<>();
    new TreeMap<>(shortNames)
        .forEach((longer, shorter) -> {
          if (lost.contains(longer) != lost.contains(shorter)) {
            boolean isShortLost = lost.contains(shorter);
            remarks.add(
                "%s is lost with %s"
                    .formatted(isShortLost ? longer : shorter, isShortLost ? shorter : longer));
          }
        });
    remarks.addAll(ambiguities(named));
    return remarks;
  }

  private Set<String> spellings(Set<String> names) {
    return names.stream().map(this::spelling).collect(Collectors.toSet());
  }

  /** Returns a remark for each ambiguous name that may or may not be one of the named machines. */
  public List<String> ambiguities(Set<String> named) {
    Set<String> lost = spellings(named);
    List<String> remarks = new ArrayList<>();
    ambiguous.forEach((shorter, longer) -> {
      boolean isLongLost = !Collections.disjoint(lost, longer);
      if (lost.contains(shorter) != isLongLost) {
        remarks.add(mayBe(shorter, longer) + ": name the ones that are lost");
      }
    });
    return remarks;
  }

  /** Returns a remark for each short name that may belong to several machines. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    ambiguous.forEach((shorter, longer) ->
        remarks.add(mayBe(shorter, longer) + ": each counts as a node of its own"));
    return remarks;
  }

  private static String mayBe(String shorter, List<String> longer) {
    return Text.list(longer, MAX_NAMED, " and ", " and ") + " may be " + shorter;
  }
}
