package dev.attune.workflows.overview;

/**
 * A release that instances do not use.
 *
 * @param instances how many
 * @param reason of one of them
 */
public record Rejection(String application, String file, long release, int instances, String reason) {}
