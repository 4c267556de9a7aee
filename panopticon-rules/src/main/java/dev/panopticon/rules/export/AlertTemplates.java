package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Go templates for the annotations of a component's alert. They run only while it fires. */
record AlertTemplates(Ruler ruler, Component component, RecordingRules recorded) {
  private static final int MAX_NAMED = 10;

  /** Returns a template that prints the word of a rating that is not healthy. */
  static String word(String rating) {
    return "{{ if eq %1$s 3.0 }}critical{{ else if eq %1$s 2.0 }}unknown{{ else }}warning{{ end }}"
        .formatted(rating);
  }

  /**
   * Returns a template that prints a line for each check that is not healthy, worst first, such as
   * {@code up is critical on db1:9187, db2:9187 (1 without samples)}.
   */
  String explanation() {
    if (component.checks().isEmpty()) {
      return "";
    }
    return "{{ range %s }}{{ $check := label \"check\" . }}{{ $check }} is %s%s%s{{ \"\\n\" }}{{ end }}"
        .formatted(
            query("sort_desc(%s > 0)".formatted(ratings())),
            word("(value .)"),
            badVoters(),
            unheard());
  }

  /**
   * Returns a template that names the bad voters of {@code $check}. It repeats the check's query
   * only while the check has current votes, because a query that fails breaks the whole annotation.
   */
  private String badVoters() {
    StringJoiner queries = new StringJoiner("{{ else if ", "{{ if ", "{{ end }}").setEmptyValue("");
    for (Check check : component.checks()) {
      recorded
          .badVoters(component, check)
          .map(voters -> literal(PromqlPrinter.oneLine(voters)))
          .ifPresent(text ->
              queries.add("eq $check \"%s\" }}{{ $bad = %s }}".formatted(check.id(), text)));
    }
    if (queries.length() == 0) {
      return "";
    }
    String isAnswered =
        "timestamp(%s) >= time() - %s"
            .formatted(
                votes("0"),
                ruler.options().delay().plus(ruler.options().interval().multipliedBy(2)).toMillis()
                    / 1000.0);
    return ("{{ $bad := \"\" }}%s{{ if $bad }}{{ if query (printf %s $check) }}"
            + "{{ range $i, $voter := query $bad }}{{ if lt $i %d }}{{ if $i }},{{ else }} on{{ end }}"
            + "{{ range $voter.Labels }} {{ . }}{{ end }}{{ else if eq $i %<d }} and more{{ end }}"
            + "{{ end }}{{ end }}{{ end }}")
        .formatted(queries, literal(isAnswered), MAX_NAMED);
  }

  /** Voters without any sample have no name, so they are counted. */
  private String unheard() {
    return "{{ range query (printf %s $check) }} ({{ value . }} without samples){{ end }}"
        .formatted(literal("max(%s) > 0".formatted(votes(VotesRule.UNHEARD))));
  }

  /** Returns a selector for one kind of votes, as a format that takes the id of the check. */
  private String votes(String kind) {
    return ruler
        .series(Series.VOTES, component)
        .with(Series.CHECK, "%s")
        .with(VotesRule.VOTE, kind)
        .selector();
  }

  /** Returns a template that prints the runbook of the first worst check, or of the component. */
  String runbook() {
    String general = component.about().runbook();
    List<Check> checks =
        component.checks().stream().filter(check -> !check.about().runbook().isEmpty()).toList();
    if (checks.stream().allMatch(check -> check.about().runbook().equals(general))) {
      return Quoted.template(general);
    }
    String worst =
        "{{ $worst := \"\" }}{{ range %s }}{{ $worst = printf \"%%s <%%s>\" $worst (label \"check\" .) }}{{ end }}"
            .formatted(query("%1$s > 0 >= scalar(max(%1$s))".formatted(ratings())));
    return checks.stream()
        .map(check ->
            "match \"<%s>\" $worst }}%s"
                .formatted(check.id(), Quoted.template(check.about().runbook())))
        .collect(
            Collectors.joining(
                "{{ else if ",
                worst + "{{ if ",
                "{{ else }}" + Quoted.template(general) + "{{ end }}"));
  }

  /** A rule does not know when its fault began, so a link with a time range shows the last hour. */
  String links() {
    String text =
        component.about().links().entrySet().stream()
            .map(link -> link.getKey() + ": " + link.getValue())
            .collect(Collectors.joining("\n"));
    return Stream.of(text.split("\\{from}", -1))
        .map(part ->
            Stream.of(part.split("\\{to}", -1))
                .map(Quoted::template)
                .collect(Collectors.joining(milliseconds("time()"))))
        .collect(Collectors.joining(milliseconds("time() - 3600")));
  }

  private static String milliseconds(String seconds) {
    return "{{ range %s }}{{ printf \"%%.0f000\" (value .) }}{{ end }}"
        .formatted(query("vector(%s)".formatted(seconds)));
  }

  private String ratings() {
    return ruler.series(Series.CHECK_RATING, component).selector();
  }

  private static String query(String promql) {
    return "query " + literal(promql);
  }

  /** Returns a string of the template language, without escapes if that is possible. */
  private static String literal(String text) {
    return text.contains("`") || text.contains("\r") ? Quoted.go(text) : "`" + text + "`";
  }
}
