package dev.attune.spring.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.env.ConfigurableEnvironment;

/** Finds the settings that Spring has read too late for the import. Its warnings contain no values, because one is the token. */
final class LateSettingsChecker {
    static final String REMEDY =
            "Set it on the command line, in an environment variable, or in a local file. A profile's file counts if one of these activates the profile.";

    private final PropertyView view;

    /** @param environment the complete environment, with the files of profiles and those from Attune */
    LateSettingsChecker(ConfigurableEnvironment environment) {
        this.view = PropertyView.current(environment);
    }

    /** Returns a warning for each setting whose value differs from the one that the connection uses. */
    List<String> compareWith(AttuneConnection connection) {
        Map<String, Object> used = connection.settings().flatten();
        used.putIfAbsent("attune.application", connection.application());
        List<String> warnings = new ArrayList<>();
        try {
            ImportSettings.bind(view.binder()).flatten().forEach((name, value) -> {
                if (!value.equals(used.get(name))) describe(name).ifPresent(warnings::add);
            });
        } catch (BindException e) {
            warnings.add(e.getName() + " is invalid and ignored. The other attune.* settings were not checked.");
        }
        return warnings;
    }

    /** Returns a warning if an application whose import was switched off has {@code attune.enabled=true} after all. */
    Optional<String> checkSkippedImport() {
        return "true".equalsIgnoreCase(view.resolveForComparison("${attune.enabled:}", new HashSet<>()))
                        && view.resolveForComparison(
                                        "${spring.config.import:${spring.config.import[0]:}}", new HashSet<>())
                                .contains(AttuneConfigDataLocationResolver.PREFIX)
                ? describe("attune.enabled")
                : Optional.empty();
    }

    private Optional<String> describe(String name) {
        for (String key : List.of(name, name + "[0]", name.replace("centre", "center"))) {
            PropertyView.Winner winner = view.findWinner(key);
            if (winner == null) continue;
            String text = String.valueOf(winner.text());
            boolean placeholder = text.contains("${");
            // Each lookup of a random value gives another result.
            if (placeholder && view.resolveForComparison(text, new HashSet<>()).contains("random.")) break;
            return Optional.of(key + " from "
                    + Objects.toString(winner.origin(), winner.source().getName())
                    + " is ignored, because the attune: import ran before Spring read it"
                    + (placeholder ? " or the value of its placeholder. " : ". ") + REMEDY);
        }
        return Optional.empty();
    }
}
