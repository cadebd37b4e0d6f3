package dev.attune.api.events;

/** The {@code end} event of a subscription. */
public record EndEvent(String code, String message) {}
