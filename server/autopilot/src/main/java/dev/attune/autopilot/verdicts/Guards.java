package dev.attune.autopilot.verdicts;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.health.guards.GuardSpec;
import dev.attune.http.memory.Caches;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.policy.PolicyReader;
import java.util.List;

/** Parses and caches the guards of rollouts. Thread-safe. */
public final class Guards {

    // A rollout reads the same text for each of its applications, and each retains the selectors.
    private final Cache<String, List<GuardSpec>> parsed = Caches.createSoft(8);

    /** Returns the guards of a text. An invalid text fails with {@code INVALID_ARGUMENT} and the error's position. */
    public List<GuardSpec> read(String text) {

        List<GuardSpec> guards = parsed.getIfPresent(text);
        if (guards == null) {
            guards = List.copyOf(new PolicyReader(Language.shared(), Steps.DEFAULT).guards(text));
            parsed.put(text, guards);
        }
        return guards;
    }

    /** Returns the selectors of the series that the guards read. */
    static List<Selector> selectors(List<GuardSpec> guards) {
        return guards.stream().flatMap(each -> each.selectors().stream()).toList();
    }
}
