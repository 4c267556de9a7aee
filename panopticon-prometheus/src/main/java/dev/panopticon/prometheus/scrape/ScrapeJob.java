package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.ScrapeConfig;
import dev.panopticon.prometheus.internal.query.FetchOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A group of exporters that are scraped in the same way, like a {@code scrape_config} of
 * Prometheus.
 *
 * <pre>{@code
 * ScrapeJob node =
 *     ScrapeJob.named("node").targets("node1:9100", "node2:9100", "node3:9100").build();
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ScrapeJob {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /** The valid query strings of a URL. */
  private static final Pattern QUERY =
      Pattern.compile("(?:[A-Za-z0-9._~!$&'()*+,;=:@/?-]|%[0-9A-Fa-f]{2})*+");

  private final String name;
  private final String scheme;
  private final String metricsPath;
  private final String query;
  private final Duration timeout;
  private final Access access;
  private final Set<ScrapeTarget> fixed = new LinkedHashSet<>();
  private final List<TargetFiles> files;

  private ScrapeJob(Builder builder) {
    name = builder.name;
    scheme = builder.scheme;
    metricsPath = builder.metricsPath;
    query = builder.query;
    timeout = builder.timeout;
    access = builder.access;
    builder.groups.forEach(group -> fixed.addAll(targets(group)));
    files = builder.files.stream().map(pattern -> new TargetFiles(pattern, this::targets)).toList();
  }

  private List<ScrapeTarget> targets(TargetGroup group) {
    ScrapeTarget.check(group.labels());
    return group.targets().stream()
        .map(target -> ScrapeTarget.of(name, scheme, metricsPath, query, target, group.labels()))
        .toList();
  }

  /**
   * Returns a builder for a job with the given name.
   *
   * @param name the value of the {@code job} label of its samples
   * @throws IllegalArgumentException if the name is empty
   */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /**
   * Returns the job of a client file. The result is only usable if nothing was added to {@code
   * problems}.
   */
  static ScrapeJob of(ScrapeConfig config, List<String> problems) {
    Builder job =
        named(config.jobName())
            .scheme(config.request().scheme())
            .metricsPath(config.request().metricsPath())
            .query(config.request().query())
            .timeout(config.request().timeout())
            .access(config.access());
    config.files().forEach(job::targetFile);
    int before = problems.size();
    Set<ScrapeTarget> seen = new HashSet<>();
    for (ScrapeConfig.Group group : config.groups()) {
      problems.addAll(job.problems(group, seen));
      job.targets(new TargetGroup(group.addresses(), group.labels()));
    }
    return problems.size() == before ? job.build() : named(config.jobName()).build();
  }

  String name() {
    return name;
  }

  Duration timeout() {
    return timeout;
  }

  Access access() {
    return access;
  }

  /**
   * Returns the current targets without duplicates, after reading the files that have changed.
   *
   * @param problems receives the problems with target files
   */
  Set<ScrapeTarget> targets(Consumer<TargetFiles.Problem> problems) {
    Set<ScrapeTarget> all = new LinkedHashSet<>(fixed);
    for (TargetFiles each : files) {
      all.addAll(each.read(problem -> problems.accept(problem.ofJob(name))));
    }
    return all;
  }

  /** Returns the labels of all its targets, unless a target group overrides {@code job}. */
  Labels labels() {
    return Labels.of(Map.of(ScrapeTarget.JOB, name));
  }

  /** Returns a description with the name of the job. */
  @Override
  public String toString() {
    return "job " + name;
  }

  /** Builds a {@link ScrapeJob}. */
  public static final class Builder {
    private final String name;
    private String scheme = "http";
    private String metricsPath = "/metrics";
    private String query = "";
    private Duration timeout = DEFAULT_TIMEOUT;
    private Access access = Access.open();
    private final List<TargetGroup> groups = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();

    private Builder(String name) {
      if (name.isEmpty()) {
        throw new IllegalArgumentException("a job must have a name, was \"\"");
      }
      this.name = name;
    }

    /** Returns the invalid or duplicate entries of a group, each with its position. */
    private List<String> problems(ScrapeConfig.Group group, Set<ScrapeTarget> seen) {
      List<String> problems = new ArrayList<>();
      ScrapeTarget.problems(group.labels())
          .forEach(problem -> problems.add(group.place() + ": " + problem));
      if (problems.isEmpty()) {
        for (ScrapeConfig.Target target : group.targets()) {
          problem(target, group.labels(), seen)
              .ifPresent(problem -> problems.add(target.place() + ": " + problem));
        }
      }
      return problems;
    }

    private Optional<String> problem(
        ScrapeConfig.Target target, Map<String, String> labels, Set<ScrapeTarget> seen) {
      try {
        boolean isNew =
            seen.add(ScrapeTarget.of(name, scheme, metricsPath, query, target.address(), labels));
        return isNew ? Optional.empty() : Optional.of("duplicate target: remove one");
      } catch (IllegalArgumentException cannotBe) {
        return Optional.of(String.valueOf(cannotBe.getMessage()));
      }
    }

    /**
     * Adds targets, each given as {@code host:port}. Duplicates are scraped only once, as in
     * Prometheus.
     */
    public Builder targets(String... targets) {
      return targets(new TargetGroup(List.of(targets), Map.of()));
    }

    /** Adds a group of targets whose samples get additional labels. */
    public Builder targets(TargetGroup group) {
      groups.add(Objects.requireNonNull(group, "group"));
      return this;
    }

    /**
     * Adds the targets that are listed in a YAML or JSON file. The format is that of Prometheus's
     * {@code file_sd_configs}: a list of groups such as {@code - targets: [node1:9100]}, each with
     * optional {@code labels}.
     *
     * <p>The file is read on every fetch. If it is invalid, the last valid list stays in use, and
     * the problem is reported in the remarks of the fetched snapshot.
     *
     * @param file the path of the file. Its last element may contain one {@code *} to match several
     *     files
     */
    public Builder targetFile(Path file) {
      files.add(Objects.requireNonNull(file, "file"));
      return this;
    }

    /** Sets the URL scheme, {@code http} or {@code https}. The default is {@code http}. */
    public Builder scheme(String scheme) {
      this.scheme = ScrapeTarget.checkedScheme(scheme);
      return this;
    }

    /**
     * Sets the path at which the exporters serve their metrics. The default is {@code /metrics}.
     */
    public Builder metricsPath(String metricsPath) {
      this.metricsPath = Objects.requireNonNull(metricsPath, "metricsPath");
      return this;
    }

    /**
     * Sets the query string of the URL, for exporters that need parameters. It must be URL-encoded,
     * for example {@code "module=http_2xx&target=https%3A%2F%2Fexample.org"}. The default is none.
     *
     * @throws IllegalArgumentException if it contains characters that must be encoded
     */
    public Builder query(String query) {
      if (!QUERY.matcher(query).matches()) {
        throw new IllegalArgumentException(
            "a query must be encoded: write %20 for a space, and %23 for '#'");
      }
      this.query = query;
      return this;
    }

    /**
     * Sets the timeout for scraping one target. The default is 10 seconds. A scrape also ends when
     * the {@linkplain ScrapeSource#withDeadline time limit for scraping all targets} is reached.
     *
     * @throws IllegalArgumentException if the timeout is not between 1 millisecond and 1 day
     */
    public Builder timeout(Duration timeout) {
      FetchOptions.requireInRange("the timeout", timeout);
      this.timeout = timeout;
      return this;
    }

    /**
     * Sets the TLS settings, credentials and proxy. The default is {@link Access#open()}, which
     * sends no credentials and trusts the same CAs as the JVM.
     */
    public Builder access(Access access) {
      this.access = Objects.requireNonNull(access, "access");
      return this;
    }

    /**
     * Builds the job.
     *
     * @throws IllegalArgumentException if a target is not a valid {@code host:port}, or a label is
     *     invalid
     */
    public ScrapeJob build() {
      return new ScrapeJob(this);
    }
  }
}
