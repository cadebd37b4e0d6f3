package dev.attune.api.tuning;

import java.util.List;

/** The tuning policies of an environment. */
public record PolicyList(List<PolicyInfo> policies, List<String> problems) {}
