package dev.attune.api.events;

/** The {@code session} event, which names the path for a participant's reports. */
public record SessionEvent(String session) {}
