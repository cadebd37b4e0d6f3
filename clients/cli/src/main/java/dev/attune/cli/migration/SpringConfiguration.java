package dev.attune.cli.migration;

import dev.attune.api.apply.FileProblem;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MergedKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Computes the values that Spring applications get from the imported files of a repository. Placeholders stay unresolved. */
public final class SpringConfiguration {
    private static final Pattern PROPERTY_SOURCE = Pattern.compile("application(-[^/]+)?\\.(properties|ya?ml|json)");

    private final Map<FileName, Document> files = new HashMap<>();

    /** The request of one client. The last profile takes precedence. */
    public record Client(String application, List<String> profiles) {
        @Override
        public String toString() {
            return application + "/" + String.join(",", profiles);
        }
    }

    /** One active document of a file. */
    private record Source(FileName file, Map<String, String> keys, boolean forProfile) {}

    public SpringConfiguration(Map<Coordinate, byte[]> contents) {
        contents.forEach((file, content) -> {
            if (isPropertySource(file))
                files.put(
                        new FileName(file.application(), file.file()),
                        Document.storedOrBinary(
                                file.file(), Format.of(file.file()), Bytes.wrap(content), ParseLimits.DEFAULT));
        });
    }

    /** Returns whether clients get a file as keys, and not as it is. */
    public static boolean isPropertySource(Coordinate file) {
        return file.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                && PROPERTY_SOURCE.matcher(file.file()).matches();
    }

    /**
     * Returns each application with the profile of the environment, alone and with each additional profile. If no profile is named like the
     * environment, any of the files' profiles may be the active one.
     */
    public List<Client> listClients(ImportOptions options) {
        Set<String> named = listProfiles();
        List<List<String>> combinations = new ArrayList<>();
        if (named.contains(options.environment())) {
            combinations.add(List.of(options.environment()));
            for (String each : new TreeSet<>(options.profiles()))
                if (!each.equals(options.environment())) combinations.add(List.of(options.environment(), each));
        } else {
            named.add("default");
            named.forEach(each -> combinations.add(List.of(each)));
        }
        return files.keySet().stream()
                .map(FileName::application)
                .distinct()
                .sorted()
                .flatMap(application -> combinations.stream().map(profiles -> new Client(application, profiles)))
                .toList();
    }

    private Set<String> listProfiles() {
        Set<String> profiles = new TreeSet<>();
        files.forEach((name, document) -> {
            profiles.add(name.file().replaceAll("^application-?|\\.[a-z]+$", ""));
            for (Part each : document.documents())
                profiles.addAll(List.of(each.profiles().split("[\\s,&|!()]+", -1)));
        });
        profiles.remove("");
        return profiles;
    }

    /** Returns the values of a config server's response. */
    public Map<String, String> readAsServed(Client client) {
        return merge(listSources(client, true));
    }

    /** Returns the keys that get another value when a client replaces {@code configserver:} with the starter. */
    public List<FileProblem> listStarterDifferences(ImportOptions options) {
        List<FileProblem> differences = new ArrayList<>();
        for (Client client : listClients(options)) {
            // That client requests its configuration without and with profiles. What only the second response has wins.
            List<Source> before = listSources(client, true).stream()
                    .sorted(Comparator.comparing(each -> !each.forProfile))
                    .toList();
            List<Source> after = listSources(client, false);
            Map<String, String> old = merge(before);
            Map<String, String> next = merge(after);
            Stream.concat(old.keySet().stream(), next.keySet().stream())
                    .distinct()
                    .filter(key -> !Objects.equals(old.get(key), next.get(key)))
                    .forEach(key -> differences.add(new FileProblem(
                            client.toString(),
                            key + " differs with the starter, which takes it from " + describeSource(key, next, after)
                                    + " instead of " + describeSource(key, old, before))));
        }
        return differences;
    }

    private static String describeSource(String key, Map<String, String> merged, List<Source> sources) {
        return sources.stream()
                .filter(each -> merged.containsKey(key) && each.keys.containsKey(key))
                .map(each -> each.file.application() + "/" + each.file.file()
                        + (each.forProfile ? " (for the profile)" : ""))
                .findFirst()
                .orElse("no file");
    }

    /** @param withShared whether the shared files count without an import */
    private List<Source> listSources(Client client, boolean withShared) {
        List<String> endings = new ArrayList<>(List.of(""));
        client.profiles.forEach(each -> endings.add(0, "-" + each));
        List<Source> sources = new ArrayList<>();
        for (String ending : endings) {
            Set<FileName> names = new LinkedHashSet<>();
            for (String owner :
                    withShared ? List.of(client.application, SpringNames.SHARED) : List.of(client.application))
                for (String suffix : SpringRepository.SUFFIXES)
                    addWithImports(new FileName(owner, "application" + ending + "." + suffix), names);
            for (FileName name : names) {
                int first = sources.size();
                for (Part each : Objects.requireNonNull(files.get(name)).normalizeBooleans())
                    if (each.isActive(Set.copyOf(client.profiles)))
                        sources.add(first, new Source(name, each.keys(), !ending.isEmpty() || !each.isForAll()));
            }
        }
        return sources;
    }

    private void addWithImports(FileName name, Set<FileName> names) {
        Document document = files.get(name);
        if (document == null || document.keys() == null || !names.add(name)) return;
        Imports.of(name.application(), document.keys()).forEach(each -> addWithImports(each, names));
    }

    private static Map<String, String> merge(List<Source> sources) {
        MergedKeys merged = new MergedKeys();
        sources.forEach(each -> merged.add(each.keys));
        Map<String, String> values = new LinkedHashMap<>(merged.keys());
        values.keySet().removeIf(key -> Part.isCondition(key) || Imports.isImport(key));
        return values;
    }
}
