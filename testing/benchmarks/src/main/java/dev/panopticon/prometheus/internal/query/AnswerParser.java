package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.internal.query.QueryRequests.QueryType;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Objects;

/** Parses responses into samples without a network. */
public final class AnswerParser {
  private AnswerParser() {}

  /** Returns the samples of an instant vector. */
  public static List<Sample> samples(byte[] json) {
    ResponseDocument document =
        new ResponseDocument.Reader(QueryType.INSTANT, text -> text, label -> false)
            .read(new ByteArrayInputStream(json));
    Answer answer = Answer.of(Objects.requireNonNull(document.result()).samples());
    return ((Answer.Samples) answer).samples();
  }
}
