package dev.attune.services.node.upgrade;

import dev.attune.api.health.Finding;
import dev.attune.config.format.Format;
import dev.attune.config.format.PlainScalar;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.base.problems.CurrentReleaseScan;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Finds the YAML values that Spring applications get as they are written, because an earlier version has stored them. */
public final class KeptSpellings {
    private static final int KEYS_NAMED = 20;

    private KeptSpellings() {}

    public static CurrentReleaseScan createScan(KeyspaceClient reads) {
        return new CurrentReleaseScan(
                reads,
                KeptSpellings::listKeys,
                found -> found.entrySet().stream()
                        .map(each -> describe(each.getKey(), each.getValue()))
                        .sorted(Comparator.comparing(each -> each.finding().subject()))
                        .toList());
    }

    private static List<String> listKeys(String file, StoredRelease release) {
        // The starter parses only files with a YAML suffix.
        if (Format.of(file) != Format.YAML || Set.of().equals(release.spelled())) return List.of();
        return SpringScalars.list(release.parse(file, NodeLimits.parsing())).stream()
                .filter(release::keepsSpelling)
                .map(PlainScalar::key)
                .distinct()
                .toList();
    }

    private static OpenProblem describe(Coordinate file, List<String> keys) {
        return new OpenProblem(
                ProblemScope.ofApplication(file.environment(), file.application()),
                Finding.advice(
                        "yaml-spelling",
                        file.toString(),
                        "Spring applications get these keys of " + file
                                + " as they are written, although Spring reads no as false, on as true, and 1.10 as 1.1: "
                                + String.join(", ", keys.subList(0, Math.min(KEYS_NAMED, keys.size())))
                                + (keys.size() > KEYS_NAMED ? ", …" : ""),
                        "Put those that are strings in quotes. To give the others Spring's values, run: attune edit "
                                + file + " --convert-scalars"));
    }
}
