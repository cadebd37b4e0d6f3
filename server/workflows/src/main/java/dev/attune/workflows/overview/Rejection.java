package dev.attune.workflows.overview;

/**
 * A release that instances have rejected.
 *
 * @param instances the number of those instances
 * @param reason the reason that one of them gave
 */
public record Rejection(String application, String file, long release, int instances, String reason) {}
