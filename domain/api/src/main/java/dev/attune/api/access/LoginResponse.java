package dev.attune.api.access;

/** The token of a user who has logged in. */
public record LoginResponse(String name, String role, String expires, String token) {}
