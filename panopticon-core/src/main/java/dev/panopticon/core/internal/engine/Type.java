package dev.panopticon.core.internal.engine;

/** The types of PromQL. */
enum Type {
  SCALAR("a scalar"),
  VECTOR("an instant vector"),
  RANGE("a range vector"),
  STRING("a string");

  private final String description;

  Type(String description) {
    this.description = description;
  }

  static Type of(Node node) {
    if (node instanceof Node.Scalar) {
      return SCALAR;
    }
    if (node instanceof Node.Vector) {
      return VECTOR;
    }
    return node instanceof Node.Matrix ? RANGE : STRING;
  }

  @Override
  public String toString() {
    return description;
  }
}
