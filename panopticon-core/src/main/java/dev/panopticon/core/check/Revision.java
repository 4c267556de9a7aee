package dev.panopticon.core.check;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import java.util.List;

/** What one stage did to the status of a check after the vote. The stages run in this order. */
sealed interface Revision {
  String reason();

  /** Samples are missing from an answer, and could have changed the rating. */
  record Partial(String reason) implements Revision {}

  /**
   * Maintenance excuses some votes.
   *
   * @param combination rates the votes, some of which are excused
   * @param maintenance a line for each node that is excused
   */
  record Excused(Combination combination, List<String> maintenance) implements Revision {
    @Override
    public String reason() {
      return String.join("; ", maintenance);
    }
  }

  /** The rating is a warning instead of unknown. */
  record CountedOnce() implements Revision {
    @Override
    public String reason() {
      return "the silent instances are down, which another check reports";
    }
  }

  /** Silent voters count as critical, because their machines are gone. */
  record Lost() implements Revision {
    @Override
    public String reason() {
      return "a lost node runs no container";
    }
  }

  /** The rating is unknown instead of critical, because only an exporter has failed. */
  record Blind(String reason) implements Revision {}

  /** A proxy does not rate a backend worse than the service that it belongs to does. */
  record LeftToServices() implements Revision {
    @Override
    public String reason() {
      return "some backends are rated by the milder limits of their services";
    }
  }

  /**
   * Some votes follow from those of the previous round.
   *
   * @param bySamples the rating without them
   */
  record Kept(Rating bySamples) implements Revision {
    @Override
    public String reason() {
      return "earlier votes count until new requests change them";
    }
  }

  /**
   * Some voters keep the votes of their last samples, which have been lost since.
   *
   * @param bySamples the rating without them
   * @param evidence what that rating is based on
   */
  record Unseen(Rating bySamples, CheckStatus.Evidence evidence) implements Revision {
    @Override
    public String reason() {
      return "a fault counts until it is measured again";
    }
  }

  /**
   * Samples that the check used to have are missing, which does not change its rating.
   *
   * @param hosts the hosts that lack them; none if all do
   */
  record Vanished(List<String> hosts) implements Revision {
    @Override
    public String reason() {
      return "some samples that it used to have are missing";
    }
  }

  /** The measured status is not in effect yet. */
  record Held(CheckStatus measured, CheckStatus.Evidence evidence, String reason)
      implements Revision {}

  /** The check fails only because its instances are down, or have just returned. */
  record PartOfOutage(String outage) implements Revision {
    @Override
    public String reason() {
      return "it belongs to the outage that the check '%s' reports".formatted(outage);
    }
  }

  /** The instances of another cluster would have hidden the outage of one. */
  record Blended(String reason) implements Revision {}
}
