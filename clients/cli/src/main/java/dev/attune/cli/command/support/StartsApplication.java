package dev.attune.cli.command.support;

/** Marks a command of start scripts. {@link NameAdvisor} does not fail it for an environment that has no files yet. */
public interface StartsApplication {}
