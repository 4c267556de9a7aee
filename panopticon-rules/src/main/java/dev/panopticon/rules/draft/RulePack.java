package dev.panopticon.rules.draft;

import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Describes a rule pack: a reusable rule file on the class path that defines the checks for one
 * kind of software, such as Redis. The description includes the exporter that the pack needs and
 * the parameters that it takes.
 *
 * @param file the file name; a cluster file includes the pack as {@code classpath:} followed by
 *     this name
 * @param component the id of the component that the pack defines
 * @param title a short display name
 * @param description a description of the component
 * @param exporter the exporter whose metrics the pack needs; empty if the pack has no queries
 * @param voters how many instances the pack expects, as written under its key {@code voters}. This
 *     is normally the name of a parameter. It is empty if the pack has no such key
 * @param parameters the parameters, in the order in which the file declares them
 * @param roles the dependencies of the pack that a cluster file can assign to its own components,
 *     such as {@code host} for the machines that the software runs on. Each is mapped to the names
 *     of the packs that can provide it
 */
public record RulePack(
    String file,
    String component,
    String title,
    String description,
    String exporter,
    String voters,
    List<Parameter> parameters,
    Map<String, List<String>> roles) {
  /** Creates a description of a pack, with immutable copies of the collections. */
  public RulePack {
    Objects.requireNonNull(file, "file");
    Objects.requireNonNull(component, "component");
    Objects.requireNonNull(title, "title");
    Objects.requireNonNull(description, "description");
    Objects.requireNonNull(exporter, "exporter");
    Objects.requireNonNull(voters, "voters");
    parameters = List.copyOf(parameters);
    roles = Map.copyOf(roles);
  }

  /**
   * A parameter that a cluster file can set when it includes the rule pack.
   *
   * @param name the name of the parameter
   * @param type {@code number}, {@code text}, {@code list} or {@code duration}
   * @param description what the parameter is for; empty if the pack does not say
   * @param hasDefault whether the parameter has a default value and is therefore optional
   * @param byDefault the default value as written in the file; empty if there is none or if it is a
   *     list
   * @param foundBy the selector or query that {@link ClusterDraft} runs to discover the value;
   *     empty if there is none
   */
  public record Parameter(
      String name,
      String type,
      String description,
      boolean hasDefault,
      String byDefault,
      String foundBy) {
    /** Creates a description of a parameter. No argument may be null. */
    public Parameter {
      Objects.requireNonNull(name, "name");
      Objects.requireNonNull(type, "type");
      Objects.requireNonNull(description, "description");
      Objects.requireNonNull(byDefault, "byDefault");
      Objects.requireNonNull(foundBy, "foundBy");
    }
  }

  /**
   * Returns all rule packs on the class path, sorted by file name. Packs that cannot be read are
   * skipped.
   */
  public static List<RulePack> all() {
    return Catalogue.read().packs().stream().map(Pack::about).map(RulePack::of).toList();
  }

  private static RulePack of(Pack.About pack) {
    List<Parameter> parameters =
        pack.parameters().stream()
            .map(one ->
                new Parameter(
                    one.name(),
                    one.type(),
                    one.description(),
                    one.hasDefault(),
                    one.byDefault(),
                    one.foundBy()))
            .toList();
    return new RulePack(
        pack.file(),
        pack.component(),
        pack.title(),
        pack.description(),
        pack.exporter(),
        pack.voters(),
        parameters,
        pack.roles());
  }
}
