package dev.attune.api.access;

import java.util.List;

/** All tokens. */
public record TokenList(List<TokenInfo> tokens) {}
