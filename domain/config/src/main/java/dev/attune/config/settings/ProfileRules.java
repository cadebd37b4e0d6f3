package dev.attune.config.settings;

import dev.attune.config.format.Format;
import dev.attune.model.config.ProfileFiles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides which rules the file of a profile, such as {@code app-eu.yaml}, inherits from its base file {@code app.yaml}. */
public final class ProfileRules {
    private ProfileRules() {}

    /** Returns those of an application's files that a file overrides for its profile, highest precedence first. */
    public static List<String> listBases(Collection<String> files, String file) {
        if (file.indexOf('-') < 0) return List.of();
        return mapBases(Stream.concat(files.stream(), Stream.of(file))
                        .distinct()
                        .toList())
                .getOrDefault(file, List.of());
    }

    /** Returns the result of {@link #listBases} for each of an application's files that has any. */
    public static Map<String, List<String>> mapBases(Collection<String> files) {
        Map<String, List<String>> bases = new TreeMap<>();
        ProfileFiles.mapBases(files).forEach((file, all) -> {
            List<String> own = all.stream().filter(ProfileRules::hasProfiles).toList();
            if (hasProfiles(file) && !own.isEmpty()) bases.put(file, own);
        });
        return bases;
    }

    private static boolean hasProfiles(String file) {
        return Format.of(file).hasKeys() && !Format.isFixed(file);
    }

    /** Returns the environment keys of a file and of its base files. */
    public static List<String> listEnvironmentKeys(
            String file, List<String> bases, Function<String, FileSettings> settings) {
        return Stream.concat(Stream.of(file), bases.stream())
                .flatMap(each -> settings.apply(each).environmentKeys().stream())
                .toList();
    }
}
