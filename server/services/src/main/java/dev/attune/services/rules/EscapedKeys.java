package dev.attune.services.rules;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.checks.Schemas;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Warns of a key that enters a file without the rule that another file has for it, as in a new profile file or after a rename. */
record EscapedKeys(ApplicationFiles before, ApplicationFiles after, Schemas schemas) {
    // Beyond this many files with rules, comparing each file with each rule would slow a large write down.
    private static final int UNRELATED_MAX = 16;
    private static final Pattern AFTER_STEM = Pattern.compile("[-.][^/]*$");

    void check(Coordinate file) {
        if (!after.exists(file) || Format.isFixed(file.file())) return;
        FileSettings own = after.settings().getOrDefault(file.file(), FileSettings.NONE);
        Set<String> seen = new HashSet<>(Set.of(""));
        after.settings().forEach((other, settings) -> {
            if (other.equals(file.file())
                    || (after.settings().size() > UNRELATED_MAX && !stem(other).equals(stem(file.file())))) return;
            if (own.schema().isEmpty() && seen.add(settings.schema()))
                after.locate(settings.schema(), file.cluster()).ifPresent(schema -> checkSchema(file, other, schema));
            checkEnvironmentKeys(file, own, other, settings);
        });
    }

    private static String stem(String file) {
        return AFTER_STEM.matcher(file).replaceFirst("");
    }

    private void checkSchema(Coordinate file, String other, Coordinate source) {
        FileSchema schema = schemas.compile(source, after.read(source).bytes());
        List<String> refused = new ArrayList<>(schema.findRefusedValues(after.read(file)));
        if (!refused.isEmpty() && before.exists(file)) refused.removeAll(schema.findRefusedValues(before.read(file)));
        if (!refused.isEmpty())
            RequestWarnings.add(
                    WarningCode.UNPROTECTED,
                    file + " has no schema, and that of " + other + " would refuse its value of " + refused.get(0)
                            + ".");
    }

    /** The pattern {@code *} says something about its file, and nothing about a key. */
    private void checkEnvironmentKeys(Coordinate file, FileSettings own, String other, FileSettings settings) {
        KeyPatterns theirs = new KeyPatterns(settings.environmentKeys().stream()
                .filter(each -> !each.equals("*"))
                .toList());
        if (theirs.patterns().isEmpty()) return;
        KeyPatterns mine = new KeyPatterns(own.environmentKeys());
        after.outline(file).keys().stream()
                .filter(key -> theirs.matchesAnySpelling(key)
                        && !mine.matchesAnySpelling(key)
                        && !before.outline(file).keys().contains(key))
                .findFirst()
                .ifPresent(key -> RequestWarnings.add(
                        WarningCode.UNPROTECTED,
                        key + " is an environment key of " + other + ", but not of " + file
                                + ", so a promotion can copy it."));
    }
}
