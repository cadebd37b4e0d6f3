package dev.attune.api.access;

/** A single-use code that opens a browser session. */
public record SessionLink(String expires, String code) {}
