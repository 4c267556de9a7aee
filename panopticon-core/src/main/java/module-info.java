/** Samples, ratings, quorums and dependencies: one explained status of a cluster. */
@SuppressWarnings("module") // the other modules are built later
module dev.panopticon.core {
  requires static org.jspecify;

  exports dev.panopticon.core.check;
  exports dev.panopticon.core.cluster;
  exports dev.panopticon.core.internal.engine to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.evidence to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.fatal to
      dev.panopticon.prometheus,
      dev.panopticon.rules,
      dev.panopticon.spring.boot;
  exports dev.panopticon.core.internal.incident to
      dev.panopticon.prometheus;
  exports dev.panopticon.core.incident;
  exports dev.panopticon.core.insight;
  exports dev.panopticon.core.internal.lazy to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.machine to
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.message to
      dev.panopticon.prometheus;
  exports dev.panopticon.core.node to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.pairing to
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.plan to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.promql to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.purpose to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.rating;
  exports dev.panopticon.core.sample;
  exports dev.panopticon.core.internal.series to
      dev.panopticon.prometheus,
      dev.panopticon.rules,
      dev.panopticon.spring.boot;
  exports dev.panopticon.core.internal.text to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.internal.traffic to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.watch;
}
