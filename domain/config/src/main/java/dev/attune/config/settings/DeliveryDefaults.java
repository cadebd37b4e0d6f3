package dev.attune.config.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.format.KeyPatterns;
import dev.attune.model.config.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How an environment delivers the writes that name no strategy.
 *
 * @param strategy null for the default, which is {@code checked}
 * @param voteSeconds how long a checked write waits for an instance's vote
 * @param protect whether a write goes through a canary, and its bake time undoes harm
 * @param untestedKeys the patterns of the keys that need no test, by application or {@link #ALL_APPLICATIONS}
 * @param guards those that the protection has besides its own
 */
public record DeliveryDefaults(
        @Nullable WriteStrategy strategy,
        int voteSeconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean protect,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> untestedKeys,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ProtectionGuard> guards) {
    /** Stands for every application of the environment. */
    public static final String ALL_APPLICATIONS = "*";

    /** The settings of a new environment. */
    public static final DeliveryDefaults DEFAULT = new DeliveryDefaults(null, 2, false, null);

    private static final int VOTE_SECONDS_MAX = 60;
    private static final int PATTERNS_MAX = 1_000;
    private static final int PATTERN_LENGTH_MAX = 256;
    private static final int GUARDS_MAX = 200;
    private static final int APPLICATION_GUARDS_MAX = 5;

    /** Creates settings without guards. */
    public DeliveryDefaults(
            @Nullable WriteStrategy strategy,
            int voteSeconds,
            boolean protect,
            @Nullable Map<String, List<String>> keys) {
        this(strategy, voteSeconds, protect, keys, null);
    }

    public DeliveryDefaults(
            @Nullable WriteStrategy strategy,
            int voteSeconds,
            boolean protect,
            @Nullable Map<String, List<String>> untestedKeys,
            @Nullable List<ProtectionGuard> guards) {
        // Other writes do not wait for an atomic rollout, so concurrent ones would fail.
        if (strategy == WriteStrategy.ATOMIC)
            throw new IllegalArgumentException("strategy: atomic (expected: checked or immediate)");
        if (protect && strategy == WriteStrategy.IMMEDIATE)
            throw new IllegalArgumentException("strategy: immediate in a protected environment (expected: checked)");
        if (voteSeconds < 1 || voteSeconds > VOTE_SECONDS_MAX)
            throw new IllegalArgumentException(
                    "voteSeconds: " + voteSeconds + " (expected: 1.." + VOTE_SECONDS_MAX + ")");
        this.strategy = strategy;
        this.voteSeconds = voteSeconds;
        this.protect = protect;
        this.untestedKeys = untestedKeys == null ? Map.of() : copy(untestedKeys);
        this.guards = guards == null ? List.of() : List.copyOf(guards);
        requireFewAndDistinct(this.guards);
    }

    private static void requireFewAndDistinct(List<ProtectionGuard> guards) {
        Map<String, Set<String>> names = new TreeMap<>();
        for (ProtectionGuard each : guards) {
            Set<String> own = names.computeIfAbsent(each.application(), _ -> new TreeSet<>());
            if (!own.add(each.name()) || own.size() > APPLICATION_GUARDS_MAX || guards.size() > GUARDS_MAX)
                throw new IllegalArgumentException(
                        "guards: no room for " + each.name() + " (expected: at most " + APPLICATION_GUARDS_MAX
                                + " with different names for the environment and for each application, and "
                                + GUARDS_MAX + " in all)");
        }
    }

    /** Returns the guards that count for an application. Without the protection, none does. */
    public List<ProtectionGuard> listGuards(String application) {
        return guards.stream()
                .filter(each -> protect && each.covers(application))
                .toList();
    }

    /** Returns these settings with other guards. */
    public DeliveryDefaults withGuards(List<ProtectionGuard> next) {
        return new DeliveryDefaults(strategy, voteSeconds, protect, untestedKeys, next);
    }

    private static Map<String, List<String>> copy(Map<String, List<String>> untestedKeys) {
        Map<String, List<String>> copy = new TreeMap<>();
        untestedKeys.forEach((application, patterns) -> {
            if (!application.equals(ALL_APPLICATIONS)) Names.require("application", application);
            if (patterns == null || patterns.isEmpty()) return;
            if (patterns.stream()
                    .anyMatch(each -> each == null || each.isBlank() || each.length() > PATTERN_LENGTH_MAX))
                throw new IllegalArgumentException(
                        "untestedKeys: malformed (expected: patterns such as logging.level)");
            copy.put(
                    application, patterns.stream().map(String::strip).distinct().toList());
        });
        if (copy.values().stream().mapToInt(List::size).sum() > PATTERNS_MAX)
            throw new IllegalArgumentException("untestedKeys: more than " + PATTERNS_MAX);
        return Collections.unmodifiableMap(copy);
    }

    /** Returns the keys in the files of an application that need no test. */
    public KeyPatterns findUntestedKeys(String application) {
        return new KeyPatterns(Stream.of(ALL_APPLICATIONS, application)
                .flatMap(each -> untestedKeys.getOrDefault(each, List.of()).stream())
                .toList());
    }

    /** Returns these settings with another list for one application. */
    public DeliveryDefaults withUntestedKeys(String application, List<String> patterns) {
        Map<String, List<String>> next = new TreeMap<>(untestedKeys);
        next.put(application, patterns);
        return new DeliveryDefaults(strategy, voteSeconds, protect, next, guards);
    }

    public WriteStrategy strategyOrDefault() {
        return strategy == null ? WriteStrategy.CHECKED : strategy;
    }
}
