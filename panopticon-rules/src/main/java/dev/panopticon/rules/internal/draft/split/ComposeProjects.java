package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.DockerService;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a job that scrapes the services of one name in several projects of Compose. Each serves
 * its own project, so one does not stand in for another.
 */
public final class ComposeProjects {
  /** The servers of a store say themselves whether they belong together. */
  private static final Set<Kind> SPLIT = Set.of(Kind.SERVICE, Kind.PROXY);

  private record Container(DockerService service, String name, String machine) {}

  private final Scrapes scrapes;
  private final List<Container> containers = new ArrayList<>();

  private ComposeProjects(Scrapes scrapes, List<Labels> running) {
    this.scrapes = scrapes;
    for (Labels series : running) {
      String machine = Address.of(series.value("instance")).shortName();
      DockerService.of(series)
          .filter(one -> one.form() == DockerService.Form.COMPOSE && one.hasUsableName())
          .ifPresent(one -> containers.add(new Container(one, series.value("name"), machine)));
    }
  }

  /**
   * Returns the targets, each in the part of its job for its project.
   *
   * @param running the labels that cAdvisor gives to each container
   */
  public static List<Target> split(Scrapes scrapes, List<Target> targets, List<Labels> running) {
    return running.isEmpty()
        ? targets
        : SharedJobs.splitEach(targets, new ComposeProjects(scrapes, running)::split);
  }

  private List<Target> split(List<Target> targets) {
    Job job = targets.get(0).job();
    List<Container> namesakes =
        containers.stream()
            .filter(one -> Ids.words(one.service().name()).equals(Ids.words(job.name())))
            .toList();
    List<Target> current = targets.stream().filter(Target::isCurrent).toList();
    if (projects(namesakes.stream()).size() < 2 || current.stream().anyMatch(this::staysTogether)) {
      return targets;
    }
    Map<String, List<Target>> parts =
        current.stream().collect(Collectors.groupingBy(one -> part(one, namesakes, current)));
    if (parts.size() < 2 || parts.containsKey("")) {
      return targets;
    }
    List<Target> split = new ArrayList<>();
    new TreeMap<>(parts)
        .forEach((name, own) -> {
          Job part =
              job.selecting(
                  job.name() + "-" + name,
                  Map.of("instance", Target.values(own, Target::instance)));
          own.forEach(one -> split.add(one.in(part)));
        });
    return split;
  }

  private boolean staysTogether(Target target) {
    return !scrapes.systems(target).isEmpty()
        && scrapes.catalogue().packs().stream()
            .noneMatch(pack -> SPLIT.contains(pack.kind()) && scrapes.isOf(pack, target));
  }

  /**
   * Returns the project of a target, or an empty string if that is not known. cAdvisor reports no
   * published ports, so where each project has one container and one port, the part is named after
   * its address.
   */
  private static String part(Target target, List<Container> namesakes, List<Target> all) {
    String host = target.address().shortName();
    List<Container> here = namesakes.stream().filter(one -> one.machine().equals(host)).toList();
    List<String> projects =
        projects(
            Stream.concat(
                here.stream(), namesakes.stream().filter(one -> one.name().equals(host))));
    if (projects.size() == 1) {
      return projects.get(0);
    }
    long ports = all.stream().filter(one -> one.address().shortName().equals(host)).count();
    return ports == projects.size() && ports == here.size() ? Ids.of(target.instance()) : "";
  }

  private static List<String> projects(Stream<Container> containers) {
    return containers.map(one -> one.service().project()).distinct().toList();
  }
}
