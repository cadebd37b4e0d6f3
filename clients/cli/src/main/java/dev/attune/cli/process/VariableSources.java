package dev.attune.cli.process;

import dev.attune.client.config.ConfigSnapshot;
import dev.attune.config.format.DataFiles;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Dotenv;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.ProfileFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parts of a configuration that become environment variables.
 *
 * @param keys the merged keys of all files except data files
 * @param dotenv the variables of each {@code .env} file, by file name, highest precedence first
 * @param unreadable the {@code .env} files that are not valid
 * @param dataFiles the files whose keys are left out
 * @param masked the error for a needed secret that the token may not read
 * @param unresolved a message for each key with a placeholder that has no value
 * @param foreign a message for each file that is left out because it is for another profile, and that has no replacement
 * @param clashes a message for each pair of files that give a key different values, unless the files were named
 */
public record VariableSources(
        Map<String, String> keys,
        Map<String, Map<String, String>> dotenv,
        Set<String> unreadable,
        Set<String> dataFiles,
        Optional<String> masked,
        List<String> unresolved,
        List<String> foreign,
        List<String> clashes) {

    /** Reads the named files in their order. If none is named, reads all except data files and those of other profiles than the environment's. */
    public static VariableSources of(ConfigSnapshot all, String environment, List<String> named) {
        List<String> selected =
                named.isEmpty() ? ProfileFiles.selectForEnvironment(all.files().keySet(), environment) : named;
        List<String> foreign = named.isEmpty() ? describeForeign(all, environment, selected) : List.of();
        ConfigSnapshot snapshot = all.selectFiles(selected);
        var keys = new MergedKeys();
        Map<String, Map<String, String>> dotenv = new LinkedHashMap<>();
        Set<String> unreadable = new TreeSet<>();
        Set<String> dataFiles = new TreeSet<>();
        List<String> masked = new ArrayList<>();
        List<String> unresolved = new ArrayList<>();
        List<String> clashes = new ArrayList<>();
        Map<String, String> fileByKey = new HashMap<>();
        for (String name : selected) {
            FileContent file = snapshot.files().get(name);
            if (file == null) continue;
            Map<String, String> own = file.keys();
            if (own != null && named.isEmpty() && DataFiles.isDataFile(name, file.text(), own)) {
                dataFiles.add(name);
            } else if (own != null) {
                if (named.isEmpty())
                    clashes.addAll(describeClashes(
                            name, own, keys.keys(), fileByKey, snapshot.files().keySet()));
                Map<String, Set<String>> missing = snapshot.unresolvedPlaceholders(name);
                for (String key : keys.add(own)) {
                    fileByKey.put(key, name);
                    if (missing.containsKey(key))
                        unresolved.add(
                                key + " in " + name + " has a placeholder without a value: "
                                        + String.join(", ", missing.get(key))
                                        + " (expected: a key or an environment variable of that name, a default, or $${ for literal text)");
                    if (own.getOrDefault(key, "").contains(MaskedSecrets.MASK)
                            && (snapshot.maskedKeys().contains(key) || MaskedSecrets.isIn(file)))
                        masked.add(MaskedSecrets.describe(
                                key + MaskedSecrets.describeImport(file, key), MaskedSecrets.findSource(file, key)));
                }
            } else if (isDotenv(name, !named.isEmpty())) {
                MaskedSecrets.find(List.of(file)).ifPresent(masked::add);
                parseDotenv(file.text())
                        .ifPresentOrElse(variables -> dotenv.put(name, variables), () -> unreadable.add(name));
            }
        }
        return new VariableSources(
                keys.keys(), dotenv, unreadable, dataFiles, masked.stream().findFirst(), unresolved, foreign, clashes);
    }

    private static List<String> describeForeign(ConfigSnapshot snapshot, String environment, List<String> selected) {
        Set<String> all = snapshot.files().keySet();
        Set<String> profiles = ProfileFiles.listProfiles(environment);
        List<String> foreign = new ArrayList<>();
        snapshot.files().forEach((name, file) -> {
            if (selected.contains(name) || ProfileFiles.isReplaced(name, all, profiles)) return;
            Map<String, String> keys = file.keys();
            if (keys == null ? Dotenv.isDotenv(name) : !DataFiles.isDataFile(name, file.text(), keys))
                foreign.add(name + " is for the profile "
                        + ProfileFiles.findEvidentProfile(name, all).orElseThrow() + ", not for " + environment
                        + "; --file selects the files to use");
        });
        return foreign;
    }

    private static List<String> describeClashes(
            String file,
            Map<String, String> own,
            Map<String, String> stronger,
            Map<String, String> fileByKey,
            Set<String> all) {
        Map<String, List<String>> lostTo = new TreeMap<>();
        own.forEach((key, value) -> {
            String winner = fileByKey.get(key);
            if (winner != null && !value.equals(stronger.get(key)))
                lostTo.computeIfAbsent(winner, absent -> new ArrayList<>()).add(key);
        });
        return lostTo.entrySet().stream()
                // The file of the environment's profile is meant to win.
                .filter(each ->
                        ProfileFiles.findEvidentProfile(each.getKey(), all).isEmpty())
                .map(each -> each.getKey() + " overrides " + file + " for " + String.join(", ", each.getValue())
                        + "; --file selects the files to use")
                .toList();
    }

    /** A variant such as {@code .env.example} counts only if it is named. */
    private static boolean isDotenv(String name, boolean named) {
        return Dotenv.isDotenv(name) || (named && ("/" + name).contains("/.env."));
    }

    /** Returns the variables of a {@code .env} file; empty if it is not valid. */
    public static Optional<Map<String, String>> parseDotenv(Bytes content) {
        try {
            return Optional.of(Dotenv.parse(Documents.decode(content)));
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the message for one of the {@link #unreadable} files. */
    public static String describeUnreadable(String file) {
        return file
                + " sets no variables, because it is not a valid .env file (expected: NAME=value lines with closed quotes)";
    }

    /** Returns one warning for each file that is left out, each unresolved key and each clash. */
    public List<String> warnings() {
        return Stream.of(
                        unreadable.stream().map(VariableSources::describeUnreadable),
                        dataFiles.stream()
                                .map(file -> file
                                        + " is a data file and sets no variables; --file selects the files to use"),
                        unresolved.stream(),
                        foreign.stream(),
                        clashes.stream())
                .flatMap(each -> each)
                .map(warning -> "attune: " + warning)
                .toList();
    }
}
