/** Samples, ratings, quorums and dependencies: one explained status of a cluster. */
@SuppressWarnings("module") // the other modules are built later
module dev.panopticon.core {
  requires static org.jspecify;

  exports dev.panopticon.core.check;
  exports dev.panopticon.core.cluster;
  exports dev.panopticon.core.evidence to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.incident to
      dev.panopticon.prometheus;
  exports dev.panopticon.core.insight;
  exports dev.panopticon.core.lazy to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.machine to
      dev.panopticon.rules;
  exports dev.panopticon.core.node to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.pairing to
      dev.panopticon.rules;
  exports dev.panopticon.core.plan to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.promql to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.purpose to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.rating;
  exports dev.panopticon.core.sample;
  exports dev.panopticon.core.series to
      dev.panopticon.prometheus,
      dev.panopticon.rules,
      dev.panopticon.spring.boot;
  exports dev.panopticon.core.text to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.traffic to
      dev.panopticon.prometheus,
      dev.panopticon.rules;
  exports dev.panopticon.core.watch;
}
