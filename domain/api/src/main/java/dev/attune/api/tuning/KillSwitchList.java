package dev.attune.api.tuning;

import java.util.List;

/** The scopes in which automation is switched off. */
public record KillSwitchList(List<OverrideEntry> off) {}
