package dev.panopticon.core.purpose;

/** Remains only because deprecated methods of {@code Query} have it in their signatures. */
public record Purpose(Age age) {}
