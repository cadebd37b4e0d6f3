package dev.attune.api.access;

import java.util.List;

/** A grant on files. */
public record GrantInfo(String environment, String application, String file, List<String> verbs) {}
