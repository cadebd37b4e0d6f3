package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides by their names which files of an application belong to a Spring profile. */
public final class ProfileFiles {
    /** The label by which an instance reports its active profiles, separated by spaces. */
    public static final String LABEL = "attune.profiles";

    private static final String BASE = "application";

    // Highest precedence first, as in Spring Boot's own config locations.
    private static final List<String> ENDINGS = List.of("properties", "xml", "yml", "yaml");

    // Other last words may name the parts of a whole, as in db-pool.yaml and db-url.yaml.
    private static final List<String> USUAL = List.of(
            "local", "dev", "development", "test", "testing", "qa", "uat", "stage", "staging", "prod", "production");
    private static final Pattern USUAL_STEM = Pattern.compile("(|.*[-./])(" + String.join("|", USUAL) + ")");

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
     * Returns the files that belong to no profile and are not {@linkplain #isReplaced replaced}, highest precedence first. One that is named after
     * an active profile precedes its siblings, so that {@code db-blue.yaml} overrides {@code db-green.yaml}. The last profile wins.
     *
     * @param environment replaces files in place of the profiles, if none of those has a usual name
     */
    public static List<String> selectShared(Collection<String> files, Collection<String> profiles, String environment) {
        Collection<String> replacing = listDeciding(profiles, environment);
        List<String> selected = select(files, null).stream()
                .filter(each -> !isReplaced(each, files, replacing))
                .toList();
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

    /** Works like {@link #selectForMerge(Collection, Collection, String)}, with the profiles and the environment of an instance. */
    public static List<String> selectForMerge(Collection<String> files, InstanceSpec instance) {
        List<String> profiles =
                List.of(instance.labels().getOrDefault(LABEL, "").split(" "));
        return selectForMerge(files, profiles, instance.environment());
    }

    /**
     * Returns the files whose keys a reader merges if it names none, in the given order. If one of its profiles or its environment has a usual
     * name, those that are evidently for another usual profile are left out.
     */
    public static List<String> selectForMerge(
            Collection<String> files, Collection<String> profiles, String environment) {
        Collection<String> own = listDeciding(profiles, environment);
        if (own.stream().noneMatch(USUAL::contains)) return List.copyOf(files);
        Set<String> stems = listStems(files);
        return files.stream()
                .filter(file -> findEvidentProfileAmong(file, stems)
                        .filter(USUAL::contains)
                        .map(own::contains)
                        .orElse(true))
                .toList();
    }

    private static Collection<String> listDeciding(Collection<String> profiles, String environment) {
        return profiles.stream().anyMatch(USUAL::contains) ? profiles : listProfiles(environment);
    }

    /** Returns whether a file such as {@code db-dev.yaml} has a sibling for an active profile, such as {@code db-prod.yaml}, and is for none itself. */
    public static boolean isReplaced(String file, Collection<String> files, Collection<String> profiles) {
        Matcher name = USUAL_STEM.matcher(stem(file));
        return name.matches()
                && !profiles.contains(name.group(2))
                && profiles.stream()
                        .anyMatch(
                                each -> USUAL.contains(each) && listStems(files).contains(name.group(1) + each));
    }

    /** Returns the profile that a file is evidently for, even to a program without Spring. {@code ab-test.yaml} on its own is for none. */
    public static Optional<String> findEvidentProfile(String file, Collection<String> files) {
        return findEvidentProfileAmong(file, listStems(files));
    }

    private static Optional<String> findEvidentProfileAmong(String file, Set<String> stems) {
        if (file.startsWith(BASE + "-")) return Optional.of(stem(file).substring(BASE.length() + 1));
        Matcher name = USUAL_STEM.matcher(stem(file));
        if (!name.matches()) return Optional.empty();
        String prefix = name.group(1);
        String profile = name.group(2);
        boolean hasBase = !prefix.isEmpty() && stems.contains(prefix.substring(0, prefix.length() - 1));
        return hasBase || USUAL.stream().anyMatch(each -> !each.equals(profile) && stems.contains(prefix + each))
                ? Optional.of(profile)
                : Optional.empty();
    }

    /** Returns the files that are not evidently for another profile than the environment's, in the given order. */
    public static List<String> selectForEnvironment(Collection<String> files, String environment) {
        Set<String> profiles = listProfiles(environment);
        Set<String> stems = listStems(files);
        return files.stream()
                .filter(each -> findEvidentProfileAmong(each, stems)
                        .map(profiles::contains)
                        .orElse(true))
                .toList();
    }

    /** Returns the profiles that an environment's name stands for: {@code production} and {@code prod-eu} also for {@code prod}. */
    public static Set<String> listProfiles(String environment) {
        Set<String> profiles = new TreeSet<>(Set.of(environment));
        for (String each : USUAL)
            if (environment.startsWith(each) && environment.matches(each + "(uction|elopment|ing)?([^a-z].*)?"))
                profiles.add(each);
        return profiles;
    }

    private static Set<String> listStems(Collection<String> files) {
        return files.stream().map(ProfileFiles::stem).collect(Collectors.toSet());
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
