package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.text.LabelPattern;

/** Ends the compilation or evaluation of a query. {@link CompiledQuery} turns it into a result. */
final class RefusalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Result.Kind kind;

  RefusalException(Result.Kind kind, String reason) {
    super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.kind = kind;
  }

  static RefusalException invalid(String reason) {
    return new RefusalException(Result.Kind.INVALID, reason);
  }

  static RefusalException failed(String reason) {
    return new RefusalException(Result.Kind.FAILED, reason);
  }

  static RefusalException experimental(String feature) {
    return new RefusalException(
        Result.Kind.UNSUPPORTED, feature + " is experimental in PromQL, and needs a Prometheus");
  }

  static RefusalException of(LabelPattern.CostlyException costly) {
    return new RefusalException(Result.Kind.TOO_EXPENSIVE, String.valueOf(costly.getMessage()));
  }

  Result.Refusal refusal() {
    return new Result.Refusal(kind, String.valueOf(getMessage()));
  }
}
