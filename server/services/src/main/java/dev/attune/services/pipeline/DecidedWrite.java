package dev.attune.services.pipeline;

/** A write whose course is chosen. */
public record DecidedWrite(PreparedWrite prepare) {}
