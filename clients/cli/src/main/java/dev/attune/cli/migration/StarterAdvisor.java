package dev.attune.cli.migration;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.config.resolve.Imports;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ProfileFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the keys whose value can change when a client of Apollo or Nacos moves to the starter, and the import that keeps them. An export
 * does not say which files a client loads, so each note states what it assumes. Notes contain no values, which may be secret.
 */
final class StarterAdvisor {
    private static final int KEYS_SHOWN_MAX = 50;
    private static final String DEFAULT_NAMESPACE = "application.properties";
    private static final Pattern APOLLO_PROPERTY_SOURCE = Pattern.compile(".*\\.(properties|ya?ml)");
    private static final Pattern SHARED_DATA_ID =
            Pattern.compile("(?i)application([-.].*)?|(.*[-_.])?(commons?|shared?|global)([-_.].*)?");
    private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+].*");

    private final ImportedEnvironment imported;
    // By application, overlay and file name.
    private final Map<String, Map<String, Map<String, Map<String, Setting>>>> applications = new TreeMap<>();

    /** A key as its file spells it, with its value or the elements of its list. */
    private record Setting(String key, Map<String, String> values) {}

    StarterAdvisor(ImportedEnvironment imported) {
        this.imported = imported;
        imported.files()
                .forEach((file, content) -> applications
                        .computeIfAbsent(file.application(), any -> new TreeMap<>())
                        .computeIfAbsent(file.cluster(), any -> new TreeMap<>())
                        .put(file.file(), parse(file, content)));
    }

    private DesiredSettings findSettings(String application, String file) {
        Map<String, DesiredSettings> all = imported.settings();
        return all == null
                ? DesiredSettings.UNCHANGED
                : all.getOrDefault(application + "/" + file, DesiredSettings.UNCHANGED);
    }

    /** Returns a file's settings by the name that all of Spring's spellings share. */
    private Map<String, Setting> parse(Coordinate file, byte[] content) {
        String declared = findSettings(file.application(), file.file()).format();
        Format format = declared == null || declared.isEmpty()
                ? Format.of(file.file())
                : Format.valueOf(declared.toUpperCase(Locale.ROOT));
        Map<String, Setting> settings = new HashMap<>();
        Documents.findKeys(file.file(), format, Bytes.wrap(content), ParseLimits.DEFAULT)
                .orElse(Map.of())
                .forEach((key, value) -> {
                    if (Part.isCondition(key)) return;
                    String name = LIST_INDEX.matcher(key).replaceFirst("");
                    settings.computeIfAbsent(
                                    name.toLowerCase(Locale.ROOT)
                                            .replace("-", "")
                                            .replace("_", ""),
                                    any -> new Setting(name, new HashMap<>()))
                            .values
                            .put(key.substring(name.length()), value);
                });
        return settings;
    }

    /** Returns the files that an instance in an overlay gets. */
    private Map<String, Map<String, Setting>> listFiles(String application, String overlay) {
        var overlays = applications.getOrDefault(application, Map.of());
        var files = new TreeMap<>(overlays.getOrDefault(Coordinate.DEFAULT_CLUSTER, Map.of()));
        files.putAll(overlays.getOrDefault(overlay, Map.of()));
        return files;
    }

    /** Returns the notes for Apollo, where the first namespace in a client's list wins. */
    List<String> adviseApollo() {
        Set<String> overlays = new TreeSet<>();
        applications.values().forEach(each -> overlays.addAll(each.keySet()));
        List<String> notes = new ArrayList<>();
        applications.forEach((application, own) -> {
            Set<String> names = new TreeSet<>();
            own.values().forEach(files -> names.addAll(files.keySet()));
            Set<String> found = new LinkedHashSet<>();
            // An overlay of a public namespace also reaches applications that have no such overlay.
            for (String overlay : overlays) found.addAll(compareNamespaces(application, overlay));
            found.forEach(each -> notes.add(application + ": " + each));
            List<String> namespaces = sortByPrecedence(names).stream()
                    .filter(APOLLO_PROPERTY_SOURCE.asMatchPredicate())
                    .sorted(Comparator.comparing(each -> !each.equals(DEFAULT_NAMESPACE)))
                    .toList();
            Set<String> everywhere =
                    listFiles(application, Coordinate.DEFAULT_CLUSTER).keySet();
            if (!found.isEmpty() && !namespaces.isEmpty())
                notes.add(application + ": to keep the values of a client with the namespaces "
                        + namespaces.stream()
                                .map(each -> each.replaceFirst("\\.properties$", ""))
                                .collect(Collectors.joining(","))
                        + ", list them in reverse: "
                        + formatImport(
                                namespaces,
                                each -> (everywhere.contains(each) ? "attune:" : "optional:attune:") + each));
            for (String each : namespaces)
                if (Boolean.TRUE.equals(findSettings(application, each).shared()))
                    notes.add(application + "/" + each
                            + ": with the starter, applications that have no such file get this public"
                            + " namespace only if they import attune:" + application + "/" + each);
        });
        return notes;
    }

    private List<String> compareNamespaces(String application, String overlay) {
        Map<String, Map<String, Setting>> files = listFiles(application, overlay);
        files.replaceAll((name, settings) -> addPublicKeys(settings, overlay));
        List<String> loaded = ProfileFiles.select(files.keySet(), null);
        Map<String, String> winners = findWinners(loaded, files);
        List<String> notes = new ArrayList<>();
        files.forEach((name, settings) -> {
            if (!APOLLO_PROPERTY_SOURCE.matcher(name).matches() || settings.isEmpty()) return;
            var changed = findChanged(findWinners(List.of(name), files), winners, files);
            if (loaded.contains(name) && !changed.isEmpty())
                notes.add("the starter's import attune: takes " + describeSources(changed) + " instead of " + name);
            if (!loaded.contains(name))
                notes.add("the starter's import attune: takes " + name
                        + " for the file of a profile, and without that profile omits its "
                        + join(settings.values().stream().map(Setting::key).toList()));
        });
        return notes;
    }

    private Map<String, Setting> addPublicKeys(Map<String, Setting> own, String overlay) {
        Setting imports = own.get(Imports.KEY);
        if (imports == null) return own;
        String[] name = imports.values.getOrDefault("", "").split("/", 2);
        Map<String, Setting> all =
                new HashMap<>(listFiles(name[0], overlay).getOrDefault(name[name.length - 1], Map.of()));
        all.putAll(own);
        all.remove(Imports.KEY);
        return all;
    }

    /** Returns the notes for Nacos, where a group holds many services, and a service's own dataId overrides the shared ones. */
    List<String> adviseNacos() {
        List<String> notes = new ArrayList<>();
        for (String group : applications.keySet()) {
            Map<String, Map<String, Setting>> files = listFiles(group, Coordinate.DEFAULT_CLUSTER);
            Map<String, String> profiles = findProfiles(files.keySet());
            Set<String> found = new LinkedHashSet<>(compareDataIds(group, files, profiles, ""));
            for (String profile : new TreeSet<>(profiles.values()))
                found.addAll(compareDataIds(group, files, profiles, profile));
            notes.addAll(found);
        }
        if (!notes.isEmpty())
            notes.add(
                    "Shared dataIds are guessed from their names. In spring.config.import, list a service's shared-configs, then its"
                            + " extension-configs, and its own dataId last.");
        return notes;
    }

    private static List<String> compareDataIds(
            String group, Map<String, Map<String, Setting>> files, Map<String, String> profiles, String profile) {
        List<String> loaded = Stream.of(profile, "")
                .distinct()
                .flatMap(each -> ProfileFiles.select(files.keySet(), each).stream())
                .filter(each -> !files.getOrDefault(each, Map.of()).isEmpty())
                .toList();
        UnaryOperator<String> plain = name -> profiles.containsKey(name)
                ? name.replaceFirst("-" + Pattern.quote(profile) + "(?=(\\.[^.]*)?$)", "")
                : name;
        // The import of a file also loads its variant for the profile.
        UnaryOperator<String> location =
                name -> "attune:" + group + "/" + (files.containsKey(plain.apply(name)) ? plain.apply(name) : name);
        Map<String, List<String>> services = new LinkedHashMap<>();
        for (String each : loaded)
            services.computeIfAbsent(
                            SHARED_DATA_ID.matcher(each).matches() ? "" : stem(plain.apply(each)),
                            any -> new ArrayList<>())
                    .add(each);
        List<String> shared = services.getOrDefault("", List.of());
        Map<String, String> winners = findWinners(loaded, files);
        List<String> notes = new ArrayList<>();
        Map<String, String> sharedWinners = findWinners(shared, files);
        for (String each : shared) {
            var changed = findChanged(findWinners(List.of(each), files), sharedWinners, files);
            changed.keySet().removeIf(winner -> plain.apply(winner).equals(each));
            if (!location.apply(each).endsWith("/" + each))
                notes.add(group + ": with the profile " + profile + ", the import of " + plain.apply(each)
                        + " also loads " + each + ", which can override a service's own dataId. It sets "
                        + join(files.getOrDefault(each, Map.of()).values().stream()
                                .map(Setting::key)
                                .toList()));
            if (!changed.isEmpty())
                notes.add(group + ": the starter's import attune: takes " + describeSources(changed) + " instead of "
                        + each);
        }
        services.forEach((service, own) -> {
            if (service.isEmpty()) return;
            List<String> wanted = Stream.concat(own.stream(), shared.stream()).toList();
            Map<String, String> old = findWinners(wanted, files);
            String subject = group + "/" + service + ": ";
            var changed = findChanged(old, winners, files);
            if (!changed.isEmpty())
                notes.add(subject + "the starter's import attune: takes " + describeSources(changed)
                        + ". To keep the values, use " + formatImport(wanted, location));
            List<String> variantsFirst = wanted.stream()
                    .sorted(Comparator.comparing(each -> location.apply(each).endsWith("/" + each)))
                    .toList();
            var remaining = findChanged(old, findWinners(variantsFirst, files), files);
            if (!remaining.isEmpty())
                notes.add(subject + "with the profile " + profile + ", even that import takes "
                        + describeSources(remaining)
                        + ". Repeat the service's values in its own file for that profile.");
        });
        return notes;
    }

    private static Map<String, String> findProfiles(Set<String> names) {
        Map<String, String> profiles = new HashMap<>(ProfileFiles.onlyWithProfile(names));
        for (String each : names)
            if (stem(each).matches("application-.+"))
                profiles.put(each, stem(each).substring("application-".length()));
        return profiles;
    }

    private static String stem(String name) {
        return name.replaceFirst("\\.[^.]*$", "");
    }

    private static List<String> sortByPrecedence(Set<String> names) {
        return Stream.concat(ProfileFiles.select(names, null).stream(), names.stream())
                .distinct()
                .toList();
    }

    /** Returns the first of these files that has each setting. */
    private static Map<String, String> findWinners(List<String> names, Map<String, Map<String, Setting>> files) {
        Map<String, String> winners = new HashMap<>();
        for (String name : names)
            files.getOrDefault(name, Map.of()).keySet().forEach(key -> winners.putIfAbsent(key, name));
        return winners;
    }

    /** Returns the keys that get another value, by the file that then supplies it. */
    private static Map<String, List<String>> findChanged(
            Map<String, String> oldWinners, Map<String, String> newWinners, Map<String, Map<String, Setting>> files) {
        Map<String, List<String>> changed = new TreeMap<>();
        oldWinners.forEach((name, oldFile) -> {
            String newFile = newWinners.getOrDefault(name, oldFile);
            Setting old = files.getOrDefault(oldFile, Map.of()).get(name);
            Setting next = files.getOrDefault(newFile, Map.of()).get(name);
            if (old != null && next != null && !old.values.equals(next.values))
                changed.computeIfAbsent(newFile, any -> new ArrayList<>()).add(old.key);
        });
        return changed;
    }

    private static String describeSources(Map<String, List<String>> keysByFile) {
        return keysByFile.entrySet().stream()
                .map(each -> join(each.getValue()) + " from " + each.getKey())
                .collect(Collectors.joining(", and "));
    }

    /** Returns the import of files that are given in order of precedence. */
    private static String formatImport(List<String> names, UnaryOperator<String> location) {
        List<String> locations =
                new ArrayList<>(names.stream().map(location).distinct().toList());
        Collections.reverse(locations);
        return "spring.config.import=" + String.join(",", locations);
    }

    static String join(Collection<String> keys) {
        return keys.stream().sorted().limit(KEYS_SHOWN_MAX).collect(Collectors.joining(", "))
                + (keys.size() > KEYS_SHOWN_MAX ? " and " + (keys.size() - KEYS_SHOWN_MAX) + " more keys" : "");
    }
}
