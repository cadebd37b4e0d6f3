package dev.attune.cli.command.transfer;

import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.SourceSystem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how files of another system become files of an environment. */
abstract class SourceOptions {
    /** The options of a command that needs no server. */
    static final class Offline extends SourceOptions {}

    @Option(
            names = "--from",
            paramLabel = "SYSTEM",
            description = "The source's system: attune, apollo, nacos or spring (default: attune).")
    SourceSystem form = SourceSystem.ATTUNE;

    @Option(
            names = "--source-env",
            paramLabel = "NAME",
            description = "The environment (Apollo) or namespace (Nacos) to import, if the source has several.")
    @Nullable String part;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Spring: import this profile too, besides the one named ENV, or else default. Repeatable.")
    Set<String> profiles = new LinkedHashSet<>();

    @Option(
            names = "--application",
            paramLabel = "NAME",
            description = "Spring: treat a name such as orders-test as an application name without a profile suffix."
                    + " Repeatable.")
    Set<String> applications = new LinkedHashSet<>();

    @Option(
            names = "--rename",
            paramLabel = "OLD=NEW",
            description = "Give an application, overlay or file another name. Repeatable.")
    Map<String, String> renames = new LinkedHashMap<>();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description = "Leave out files whose path matches, as in 'docs/**'. Repeatable.")
    List<String> excludes = new ArrayList<>();

    ImportOptions options(String environment) {
        return new ImportOptions(environment, part, profiles, applications, renames, excludes);
    }
}
