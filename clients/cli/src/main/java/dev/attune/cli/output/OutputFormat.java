package dev.attune.cli.output;

/** The output formats of a command. */
public enum OutputFormat {
    /** Tables for people. */
    table,
    /** JSON for programs; streams print one object a line. */
    json
}
