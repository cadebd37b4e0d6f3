package dev.attune.autopilot.verdicts;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.config.settings.CompatibilityLevel.Behavior;
import dev.attune.health.guards.GuardSpec;
import dev.attune.http.memory.Caches;
import dev.attune.services.policies.GuardTexts;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Selector;
import dev.attune.tuning.policy.PolicyReader;
import java.util.List;
import java.util.function.Supplier;

/** Parses and caches the guards of rollouts. Thread-safe. */
public final class Guards {

    // A rollout reads the same text for each of its applications, and each retains the selectors.
    private final Cache<Source, List<GuardSpec>> parsed = Caches.createSoft(8);
    private final Supplier<CompatibilityLevel> level;

    private record Source(String text, CompatibilityLevel level) {}

    public Guards(Supplier<CompatibilityLevel> level) {
        this.level = level;
    }

    /** Returns the guards of a text. An invalid text fails with {@code INVALID_ARGUMENT} and the error's position. */
    public List<GuardSpec> read(String text) {

        Source source = new Source(text, level.get());
        List<GuardSpec> guards = parsed.getIfPresent(source);
        if (guards == null) {
            guards = parse(source);
            parsed.put(source, guards);
        }
        return guards;
    }

    /** Like {@link #read}, for a rollout that has yet to start. */
    List<GuardSpec> readNew(String text) {
        List<GuardSpec> guards = read(text);
        GuardTexts.requireLevel(guards, level.get());
        return guards;
    }

    boolean comparesRoutes() {
        return level.get().enables(Behavior.GUARDS_COMPARE_ROUTES);
    }

    private static List<GuardSpec> parse(Source source) {
        List<GuardSpec> guards = new PolicyReader(Language.shared()).guards(source.text);

        if (source.level.enables(Behavior.GUARD_COUNTERS_CHECKED)) return List.copyOf(guards);
        return guards.stream()
                .map(each -> each instanceof GuardSpec.Events events
                        ? new GuardSpec.Events(events.guard(), events.events(), events.exposure(), true)
                        : each)
                .toList();
    }

    /** Returns the selectors of the series that the guards read. */
    static List<Selector> selectors(List<GuardSpec> guards) {
        return guards.stream().flatMap(each -> each.selectors().stream()).toList();
    }
}
