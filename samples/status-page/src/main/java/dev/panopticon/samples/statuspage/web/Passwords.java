package dev.panopticon.samples.statuspage.web;

/** Decides who may sign in. Thread-safe. */
public interface Passwords {
  /** Returns whether this is the password of a user. */
  boolean accept(String name, String password);
}
