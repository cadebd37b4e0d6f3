package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides by their names which files of an application belong to a Spring profile. */
public final class ProfileFiles {
    /** The label by which an instance reports its active profiles, separated by spaces. */
    public static final String LABEL = "attune.profiles";

    private static final String BASE = "application";

    // Highest precedence first, as in Spring Boot's own config locations.
    private static final List<String> ENDINGS = List.of("properties", "xml", "yml", "yaml");

    private static final Comparator<String> STRONGEST_FIRST = Comparator.comparing(ProfileFiles::stem)
            .thenComparing(ProfileFiles::rank)
            .thenComparing(Comparator.naturalOrder());

    private ProfileFiles() {}

    /** Returns the files of a profile, highest precedence first. Null selects the files that all profiles read. */
    public static List<String> select(Collection<String> files, @Nullable String profile) {
        Set<String> stems = files.stream().map(ProfileFiles::stem).collect(Collectors.toCollection(TreeSet::new));
        return files.stream()
                .filter(each -> {
                    String meant = profileOf(stem(each), stems);
                    return profile == null ? meant.isEmpty() : meant.equals(profile);
                })
                .sorted(STRONGEST_FIRST)
                .toList();
    }

    /**
     * Returns the result of {@link #select} with each file that is named after an active profile before its siblings, so that {@code db-prod.yaml}
     * overrides {@code db-dev.yaml}. The last profile wins.
     */
    public static List<String> preferActive(List<String> selected, Collection<String> profiles) {
        List<String> ordered = new ArrayList<>(selected);
        for (String profile : profiles)
            for (int i = selected.size() - 1; i >= 0; i--) {
                String file = selected.get(i);
                String stem = stem(file);
                if (profile.isEmpty() || !stem.endsWith("-" + profile)) continue;
                String prefix = stem.substring(0, stem.length() - profile.length());
                int first = 0;
                while (!ordered.get(first).startsWith(prefix)) first++;
                ordered.remove(file);
                ordered.add(first, file);
            }
        return ordered;
    }

    /** Returns for each file of a profile those that have its name without the profile, highest precedence first. */
    public static SortedMap<String, List<String>> mapBases(Collection<String> files) {
        Map<String, List<String>> byStem = files.stream()
                .distinct()
                .sorted(STRONGEST_FIRST)
                .collect(Collectors.groupingBy(ProfileFiles::stem, TreeMap::new, Collectors.toList()));
        SortedMap<String, List<String>> bases = new TreeMap<>();
        for (String each : files) {
            String stem = stem(each);
            String profile = profileOf(stem, byStem.keySet());
            if (!profile.isEmpty())
                bases.put(
                        each, byStem.getOrDefault(stem.substring(0, stem.length() - profile.length() - 1), List.of()));
        }
        return bases;
    }

    /** Returns the profile-specific files that are not named {@code application-…}, each with its profile. */
    public static SortedMap<String, String> onlyWithProfile(Collection<String> files) {
        Set<String> stems = files.stream().map(ProfileFiles::stem).collect(Collectors.toCollection(TreeSet::new));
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

    /** Returns a name without its ending. */
    public static String stem(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    private static int rank(String name) {
        int at = ENDINGS.indexOf(name.substring(name.lastIndexOf('.') + 1));
        return at < 0 ? ENDINGS.size() : at;
    }
}
