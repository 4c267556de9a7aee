package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The labels that the result of a query may have.
 *
 * @param areAll whether it has only these labels; else it has those of its series but these
 * @param labels the labels
 */
public record LabelSet(boolean areAll, List<String> labels) {
  private static final LabelSet NONE = new LabelSet(true, List.of());
  private static final LabelSet OF_SERIES = new LabelSet(false, List.of());
  private static final Set<String> WITHOUT_LABELS =
      Set.of("absent", "absent_over_time", "vector", "scalar", "time", "pi");

  /** Removes duplicate labels. */
  public LabelSet {
    labels = labels.stream().distinct().toList();
  }

  /** Returns the labels of a query. */
  public static LabelSet of(PromqlExpression query) {
    if (query instanceof Binary binary) {
      return of(binary);
    }
    if (query instanceof Call call) {
      return of(call);
    }
    return query.operands().isEmpty() ? OF_SERIES : of(query.operands().get(0));
  }

  private static LabelSet of(Call call) {
    if (call.isAggregation()) {
      return call.grouping()
          .map(named ->
              named.keyword().equals("by")
                  ? new LabelSet(true, named.labels())
                  : argument(call).without(named.labels()))
          .orElse(NONE);
    }
    if (call.operands().isEmpty() || WITHOUT_LABELS.contains(call.name())) {
      return NONE;
    }
    return call.name().startsWith("histogram_")
        ? argument(call).without(List.of("le", "vmrange"))
        : argument(call);
  }

  /** Returns the labels of the argument that is a vector: {@code topk(5, errors)}. */
  private static LabelSet argument(Call call) {
    return call.operands().stream()
        .filter(operand -> !operand.isScalar())
        .filter(operand -> !(operand instanceof PromqlExpression.Text))
        .findFirst()
        .map(LabelSet::of)
        .orElse(NONE);
  }

  /** Labels that {@code group_left} adds are left out, because a stand-in would lack them. */
  private static LabelSet of(Binary binary) {
    LabelSet left = of(binary.left());
    LabelSet right = of(binary.right());
    if (binary.operator().equals("and") || binary.operator().equals("unless")) {
      return left;
    }
    if (binary.left().isScalar()) {
      return right;
    }
    if (binary.right().isScalar()) {
      return left;
    }
    if (binary.operator().equals("or") || binary.matching().isEmpty()) {
      return left.and(right);
    }
    if (binary.matching().size() == 2) {
      Grouping many = binary.matching().get(1);
      return (many.keyword().equals("group_left") ? left : right).without(many.labels());
    }
    Grouping matched = binary.matching().get(0);
    return matched.keyword().equals("on")
        ? left.and(new LabelSet(true, matched.labels()))
        : left.without(matched.labels());
  }

  private LabelSet without(List<String> others) {
    return areAll
        ? new LabelSet(true, labels.stream().filter(label -> !others.contains(label)).toList())
        : new LabelSet(false, Stream.concat(labels.stream(), others.stream()).toList());
  }

  private LabelSet and(LabelSet other) {
    if (areAll) {
      return new LabelSet(true, labels.stream().filter(other::has).toList());
    }
    return other.areAll ? other.and(this) : without(other.labels);
  }

  /** Returns whether the result may have a label. */
  public boolean has(String label) {
    return labels.contains(label) == areAll;
  }
}
