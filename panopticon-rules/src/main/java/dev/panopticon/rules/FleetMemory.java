package dev.panopticon.rules;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.internal.loader.SmallerCluster;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * What a fleet keeps across a restart, and its form as a file of properties.
 *
 * @param selection the label and the matchers with which the clusters were found
 * @param state whether the fleet may have an alert of its own
 */
record FleetMemory(String selection, State state, List<Member> members) {

  static final FleetMemory NONE = new FleetMemory("", State.SOUND, List.of());

  enum State {
    SOUND,
    CLUSTERS_MAY_BE_MISSING,
    STORE_FAILS
  }

  /** A cluster, with its value of the label. */
  record Member(String value, String id, SmallerCluster sizes) {}

  /** Reads a file. One that does not exist has no clusters. */
  static FleetMemory read(Path file) throws IOException {
    Properties all = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      all.load(in);
      List<Member> members = new ArrayList<>();
      int count = Integer.parseInt(required(all, "clusters"));
      for (int i = 0; i < count; i++) {
        members.add(member(all, i + "."));
      }
      return new FleetMemory(
          required(all, "selection"), State.valueOf(required(all, "state")), members);
    } catch (NoSuchFileException firstStart) {
      return NONE;
    } catch (IllegalArgumentException damaged) {
      throw new IOException(damaged.getMessage(), damaged);
    }
  }

  private static Member member(Properties all, String prefix) throws IOException {
    String ofSize = prefix + "targets.";
    Map<String, Integer> targets = new HashMap<>();
    for (String key : all.stringPropertyNames()) {
      if (key.startsWith(ofSize)) {
        targets.put(key.substring(ofSize.length()), Integer.valueOf(required(all, key)));
      }
    }
    String id = Cluster.of(required(all, prefix + "id"), List.of()).id(); // rejects an invalid id
    return new Member(required(all, prefix + "value"), id, new SmallerCluster(targets));
  }

  private static String required(Properties all, String key) throws IOException {
    String value = all.getProperty(key);
    if (value == null) {
      throw new IOException("it lacks the key " + key);
    }
    return value;
  }

  /** Replaces a file in one step, so that a crash leaves the old one or the new one. */
  void write(Path file) throws IOException {
    Properties all = new Properties();
    all.setProperty("selection", selection);
    all.setProperty("state", state.name());
    all.setProperty("clusters", String.valueOf(members.size()));
    for (int i = 0; i < members.size(); i++) {
      String prefix = i + ".";
      Member member = members.get(i);
      all.setProperty(prefix + "value", member.value());
      all.setProperty(prefix + "id", member.id());
      member
          .sizes()
          .targets()
          .forEach((check, size) -> all.setProperty(prefix + "targets." + check, size.toString()));
    }
    Path next = file.resolveSibling(file.getFileName() + ".new").toAbsolutePath();
    Files.createDirectories(Objects.requireNonNull(next.getParent()));
    try (FileOutputStream out = new FileOutputStream(next.toFile())) {
      all.store(out, "The clusters that Panopticon has found");
      out.getFD().sync();
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
