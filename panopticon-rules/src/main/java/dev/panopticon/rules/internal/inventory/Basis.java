package dev.panopticon.rules.internal.inventory;

/** A fact or guess that can decide an owner. Facts come before guesses. */
public enum Basis {
  FILE("fact: the file says so"),
  OWNER("fact: Kubernetes names it as the owner of the pods"),
  ADDRESS("fact: it has a target at that address"),
  OWN_ENDPOINTS("fact: its pods are the endpoints of that Service, which has its name"),
  ENDPOINTS("fact: its pods are the endpoints of that Service"),
  POD_NAME("guess: the pods are named after it"),
  NAME("guess: it has that name"),
  SCRAPED_SERVICE("guess: it is scraped through that Service"),
  SHORT_NAME("guess: it has that name, followed by its kind"),
  HOST("guess: it has a target on that host"),
  MACHINE("guess: it has a target on a machine of that name"),
  WORDS("guess: one of the names has all words of the other");

  private final String reason;

  Basis(String reason) {
    this.reason = reason;
  }

  /** Returns the words that {@code explain} shows. */
  public String reason() {
    return reason;
  }
}
