package dev.attune.cli.command.support;

/** Marks a command whose write can create its environment or application. {@link NameAdvisor} reports when it does. */
public interface CreatesNames {}
