package dev.panopticon.samples.statuspage.archive;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The tables and indexes of the archive. */
final class Schema {
  /** Later versions add tables and alter none: H2 cannot do that within a transaction. */
  private static final List<String> TABLES =
      List.of(
          "tracker (id int primary key, state text not null)",
          "seen (from_at bigint primary key, to_at bigint not null)",
          "rated (subject varchar not null, at bigint not null, rating varchar not null,"
              + " number double precision, primary key (subject, at))",
          "numbers (subject varchar not null, at bigint not null, voters text not null,"
              + " primary key (subject, at))",
          "transition (id bigint generated always as identity primary key, at bigint not null,"
              + " subject varchar not null, was varchar, became varchar not null,"
              + " reason text not null, told boolean not null)",
          "incident (id bigint generated always as identity primary key, from_at bigint not null,"
              + " to_at bigint, worst varchar not null, sentence text not null,"
              + " causes text not null)",
          "acknowledgement (id bigint generated always as identity primary key,"
              + " component varchar not null, given_by varchar not null, comment text not null,"
              + " at bigint not null, until_at bigint)",
          "maintenance (id bigint generated always as identity primary key, component varchar,"
              + " node varchar, from_at bigint not null, to_at bigint not null,"
              + " given_by varchar not null, comment text not null)",
          "incident_detail (incident bigint primary key, name varchar not null unique,"
              + " headline text not null, subject varchar, needed int, expected int, voters text)",
          "incident_cause (incident bigint primary key, faults text not null,"
              + " involved text not null)",
          "incident_story (incident bigint primary key, harm double precision not null,"
              + " users text not null, changed text not null, alerted_at bigint,"
              + " obstacle text not null)",
          "incident_alias (alias varchar primary key, incident bigint not null)",
          "incident_tracked (tracked varchar primary key, incident bigint not null)",
          "trouble (subject varchar not null, name varchar not null, from_at bigint not null,"
              + " to_at bigint, word varchar not null)",
          "news (id bigint generated always as identity primary key, at bigint not null,"
              + " rating varchar not null, sentence text not null)",
          "news_cause (at bigint not null, sentence varchar not null, cause varchar not null)",
          "operator_action (kind varchar not null, ref bigint not null, covers text not null,"
              + " given_by varchar not null, comment text not null, from_at bigint not null,"
              + " to_at bigint, ended_by varchar not null, primary key (kind, ref))",
          "acknowledged_faults (acknowledgement bigint primary key, faults text not null)",
          "replay_due (before_at bigint not null)",
          "removal (at bigint not null, subject varchar not null, rating varchar not null)");

  private static final List<String> INDEXES =
      List.of(
          "transition_at on transition (at)",
          "numbers_at on numbers (at)",
          "trouble_end on trouble (to_at)",
          "incident_subject on incident_detail (subject)",
          "news_cause_at on news_cause (at)",
          "news_at on news (at)",
          "trouble_key on trouble (subject, name, to_at)");

  private Schema() {}

  /** Creates what is missing in a database. */
  static void create(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : TABLES) {
        statement.execute("create table if not exists " + table);
      }
      for (String index : INDEXES) {
        statement.execute("create index if not exists " + index);
      }
    }
  }
}
