package dev.attune.spring.source;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files of an application that one import location selects.
 *
 * @param application the application that owns the files
 * @param file the only file, or the file whose variant for the profile is selected; null for all files
 * @param profile the Spring profile; null for the files that all profiles read
 */
record ImportSelection(String application, @Nullable String file, @Nullable String profile) {
    private static final String BASE = "application";

    // Highest precedence first, as in Spring Boot's own config locations.
    private static final List<String> ENDINGS = List.of("properties", "xml", "yml", "yaml");

    private static final Comparator<String> STRONGEST_FIRST = Comparator.comparing(ImportSelection::stem)
            .thenComparing(ImportSelection::rank)
            .thenComparing(Comparator.naturalOrder());

    /** Returns the unique name of this selection, for property sources and messages. */
    String sourceName() {
        if (file != null) return "attune:" + application + "/" + exactName(file);
        return "attune:" + application + "/" + (profile == null ? "*" : "*-" + profile + ".*");
    }

    /** Returns the selected files among an application's files, highest precedence first. */
    List<String> of(Collection<String> files) {
        if (file != null) return files.contains(exactName(file)) ? List.of(exactName(file)) : List.of();
        Set<String> stems = files.stream().map(ImportSelection::stem).collect(Collectors.toSet());
        return files.stream()
                .filter(each -> {
                    String meant = profileOf(stem(each), stems);
                    return profile == null ? meant.isEmpty() : meant.equals(profile);
                })
                .sorted(STRONGEST_FIRST)
                .toList();
    }

    /** Returns the profile-specific files that are not named {@code application-…}, each with its profile. */
    static SortedMap<String, String> onlyWithProfile(Collection<String> files) {
        Set<String> stems = files.stream().map(ImportSelection::stem).collect(Collectors.toSet());
        SortedMap<String, String> all = new TreeMap<>();
        for (String each : files) {
            String profile = profileOf(stem(each), stems);
            if (!profile.isEmpty() && !each.startsWith(BASE + "-")) all.put(each, profile);
        }
        return all;
    }

    /**
     * Returns the profile of a file, or an empty string if all profiles read it. {@code db-blue.yaml} belongs to
     * {@code blue} if there is a {@code db.yaml}, or an {@code application-blue.yaml} that shows that {@code blue} is a
     * profile. On its own, {@code feature-flags.yaml} is read by all profiles.
     */
    private static String profileOf(String stem, Set<String> stems) {
        for (int dash = stem.indexOf('-'); dash > 0; dash = stem.indexOf('-', dash + 1)) {
            String plain = stem.substring(0, dash);
            String rest = stem.substring(dash + 1);
            if (rest.isEmpty()) return "";
            if (plain.equals(BASE) || stems.contains(plain) || stems.contains(BASE + "-" + rest)) return rest;
        }
        return "";
    }

    private static String stem(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    private static int rank(String name) {
        int at = ENDINGS.indexOf(name.substring(name.lastIndexOf('.') + 1));
        return at < 0 ? ENDINGS.size() : at;
    }

    /** Returns the one file that is selected, or null if the selection needs all files of the application. */
    @Nullable String exactFile() {
        return file == null ? null : exactName(file);
    }

    private String exactName(String plain) {
        if (profile == null) return plain;
        int dot = plain.lastIndexOf('.');
        return dot < 0 ? plain + "-" + profile : plain.substring(0, dot) + "-" + profile + plain.substring(dot);
    }

    ImportSelection forProfile(String name) {
        return new ImportSelection(application, file, name);
    }
}
