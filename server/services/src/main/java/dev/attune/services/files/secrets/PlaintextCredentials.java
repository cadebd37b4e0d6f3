package dev.attune.services.files.secrets;

import dev.attune.api.health.Finding;
import dev.attune.config.edit.Credentials;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.base.problems.CurrentReleaseScan;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the evident credentials that current releases have in plaintext. */
public final class PlaintextCredentials {
    private static final int KEYS_NAMED = 5;

    private PlaintextCredentials() {}

    public static CurrentReleaseScan createScan(KeyspaceClient reads) {
        return new CurrentReleaseScan(reads, PlaintextCredentials::listKeys, PlaintextCredentials::describe);
    }

    private static List<String> listKeys(String file, StoredRelease release) {
        return Credentials.find(release.parse(file, NodeLimits.parsing())).stream()
                .map(NamedValue::key)
                .distinct()
                .toList();
    }

    private static List<OpenProblem> describe(Map<Coordinate, List<String>> found) {
        Map<String, List<String>> byApplication = new TreeMap<>();
        found.forEach((file, keys) -> keys.forEach(key -> byApplication
                .computeIfAbsent(file.environment() + "/" + file.application(), none -> new ArrayList<>())
                .add(file.file() + ":" + key)));
        List<OpenProblem> all = new ArrayList<>();
        byApplication.forEach((application, keys) -> {
            String[] parts = application.split("/", 2);
            String named = keys.stream().sorted().limit(KEYS_NAMED).collect(Collectors.joining(", "));
            all.add(new OpenProblem(
                    ProblemScope.ofApplication(parts[0], parts[1]),
                    Finding.advice(
                            "plaintext-credentials",
                            application,
                            application + " has credentials in plaintext: " + named
                                    + (keys.size() > KEYS_NAMED ? ", …" : ""),
                            "Run: attune secret encrypt " + application
                                    + ". For a public value, first add a comment to its file: " + Credentials.PUBLIC
                                    + " KEY")));
        });
        return List.copyOf(all);
    }
}
