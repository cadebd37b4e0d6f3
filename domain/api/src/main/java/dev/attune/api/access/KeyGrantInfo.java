package dev.attune.api.access;

/** A grant on raw keys. */
public record KeyGrantInfo(String prefix, boolean write) {}
