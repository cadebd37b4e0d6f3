package dev.attune.services.files.rules;

import dev.attune.api.warnings.WarningCode;
import dev.attune.http.RequestWarnings;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A protection or setting that names an environment, application, file, key or policy, and what that name refers to at present.
 *
 * @param application empty for a rule of the whole environment
 * @param file the file that has the rule as its content or setting; empty for none
 * @param name tells it from the other rules of its kind; may be empty
 */
public record Rule(Kind kind, String environment, String application, String file, String name, Coverage coverage) {
    /** Every kind of rule that names something. */
    public enum Kind {
        SCHEMA,
        ENVIRONMENT_KEY,
        ROLLOUT_POLICY,
        GUARDS_FROM,
        TUNING_POLICY,
        POLICY_FILE,
        PIN,
        PAUSE,
        KILL_SWITCH,
        APPROVALS,
        UNTESTED_KEY,
        GUARD,
        FREEZE,
        EMERGENCY_POLICY,
        CHANNEL,
        GRANT;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the words that identify the rule. */
    public String title() {
        return kind.word() + (name.isEmpty() ? "" : " " + name) + " of "
                + Stream.of(environment, application, file)
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.joining("/"));
    }

    /** Returns the sentence for a rule that covers nothing. */
    public String describeGap() {
        return "The rule " + title() + " matches nothing: " + coverage.text();
    }

    void warn() {
        RequestWarnings.add(WarningCode.MATCHES_NOTHING, describeGap());
    }
}
