package dev.attune.api.access;

import java.util.List;

/** All trust rules. */
public record TrustRuleList(List<TrustRuleInfo> rules) {}
