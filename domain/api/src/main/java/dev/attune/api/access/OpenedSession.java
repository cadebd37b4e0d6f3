package dev.attune.api.access;

/** A new browser session. */
public record OpenedSession(String expires) {}
