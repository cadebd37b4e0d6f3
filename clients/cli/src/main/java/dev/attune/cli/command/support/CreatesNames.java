package dev.attune.cli.command.support;

/** Marks a command whose write accepts a new environment or application. {@link NameAdvisor} reports one that it creates, or that looks misspelled. */
public interface CreatesNames {}
