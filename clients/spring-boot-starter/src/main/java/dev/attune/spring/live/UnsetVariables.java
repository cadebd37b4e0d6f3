package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds environment variables that a value names and this process lacks. Spring binds such a placeholder as literal text. The server
 * warns of other undefined names.
 */
final class UnsetVariables {
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\\\)\\$\\{([A-Z][A-Z0-9_]*)}");

    private UnsetVariables() {}

    /** Returns a warning if a change adds such a variable to a key. */
    static Optional<String> describe(PropertyDiff diff, String key) {
        // Logging systems have variables of their own.
        if (key.startsWith("logging.") || !diff.newValue(key).orElse("").contains("${")) return Optional.empty();
        Set<String> added = diff.readNewValues(() -> find(diff.newValues(), key));
        added.removeAll(diff.readOldValues(() -> find(diff.oldValues(), key)));
        return added.isEmpty() ? Optional.empty() : Optional.of(KeyStatus.VARIABLE_UNSET + String.join(", ", added));
    }

    private static Set<String> find(PropertyView values, String key) {
        PropertyView.Winner winner = values.findWinner(key);
        String text = winner == null ? null : winner.text();
        Set<String> unset = new TreeSet<>();
        if (text == null) return unset;
        Set<String> lookedUp = new HashSet<>();
        VARIABLE.matcher(values.resolveForComparison(text, lookedUp))
                .results()
                .forEach(each -> unset.add(each.group(1)));
        // An escaped placeholder gives the same text, but is not looked up.
        unset.retainAll(lookedUp);
        return unset;
    }
}
