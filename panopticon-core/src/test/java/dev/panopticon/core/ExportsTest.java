package dev.panopticon.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExportsTest {
  private static final ModuleDescriptor MODULE =
      ModuleFinder.of(Path.of("target", "classes"))
          .find("dev.panopticon.core")
          .orElseThrow()
          .descriptor();

  @Test
  void module_exportsItsPublicApiToEverybody() {
    assertThat(MODULE.exports())
        .filteredOn(exported -> !exported.isQualified())
        .extracting(ModuleDescriptor.Exports::toString)
        .containsExactlyInAnyOrder(
            "dev.panopticon.core.check",
            "dev.panopticon.core.cluster",
            "dev.panopticon.core.incident",
            "dev.panopticon.core.insight",
            "dev.panopticon.core.rating",
            "dev.panopticon.core.sample",
            "dev.panopticon.core.watch");
  }

  @Test
  void module_exportsItsInternalPackagesToItsOwnModulesOnly() {
    assertThat(MODULE.exports())
        .filteredOn(ModuleDescriptor.Exports::isQualified)
        .extracting(ModuleDescriptor.Exports::source, ModuleDescriptor.Exports::targets)
        .containsExactlyInAnyOrder(
            tuple(
                "dev.panopticon.core.internal.engine",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.fatal",
                Set.of(
                    "dev.panopticon.prometheus",
                    "dev.panopticon.rules",
                    "dev.panopticon.spring.boot")),
            tuple("dev.panopticon.core.internal.incident", Set.of("dev.panopticon.prometheus")),
            tuple(
                "dev.panopticon.core.internal.promql",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.series",
                Set.of(
                    "dev.panopticon.prometheus",
                    "dev.panopticon.rules",
                    "dev.panopticon.spring.boot")),
            tuple(
                "dev.panopticon.core.node",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.evidence",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.lazy",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.purpose",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple("dev.panopticon.core.internal.machine", Set.of("dev.panopticon.rules")),
            tuple("dev.panopticon.core.internal.message", Set.of("dev.panopticon.prometheus")),
            tuple("dev.panopticon.core.internal.pairing", Set.of("dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.plan",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.traffic",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")),
            tuple(
                "dev.panopticon.core.internal.text",
                Set.of("dev.panopticon.prometheus", "dev.panopticon.rules")));
  }

  @Test
  void module_needsNothingAtRunTime() {
    assertThat(MODULE.requires())
        .filteredOn(
            needed -> !needed.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
        .extracting(ModuleDescriptor.Requires::name)
        .containsExactly("java.base");
  }
}
