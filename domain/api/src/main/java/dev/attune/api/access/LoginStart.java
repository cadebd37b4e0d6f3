package dev.attune.api.access;

/** The provider's login page, and the values that the client keeps until the user returns. */
public record LoginStart(String url, String state, String verifier) {}
