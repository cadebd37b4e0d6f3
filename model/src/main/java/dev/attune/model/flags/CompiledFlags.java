package dev.attune.model.flags;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.MaskedSecrets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The compiled flags of a file in flagd's format. Nodes and applications evaluate flags with this class. JSON values are maps,
 * lists, strings, numbers, booleans and null, and must not be modified.
 *
 * @param flags the flags by name
 * @param evaluators the shared rules, as they are written
 * @param metadata the file's own metadata
 * @param ruleBytes the estimated memory of the compiled rules
 */
public record CompiledFlags(
        SortedMap<String, CompiledFlag> flags, Map<String, ?> evaluators, Map<String, ?> metadata, long ruleBytes) {
    /** The member that contains the shared rules. */
    public static final String EVALUATORS = "$evaluators";

    private static final int TOTAL_STEPS_MAX = 20_000_000;
    private static final String METADATA = "metadata";

    /** Compiles the wanted flags of a JSON value. It is lenient, because stored files may be invalid. */
    public static CompiledFlags compile(@Nullable Object json, Bucketing bucketing, Predicate<String> wanted) {
        Map<String, ?> file = asObject(json);
        Map<String, ?> metadata = asObject(file.get(METADATA));
        Map<String, ?> evaluators = asObject(file.get(EVALUATORS));
        Map<String, @Nullable Object> definitions = new LinkedHashMap<>(asObject(file.get("flags")));
        if (file.get("flags") instanceof List<?> array)
            for (Object each : array) {
                Object key = asObject(each).get("key");
                if (key != null) definitions.put(RuleValues.toText(key), each);
            }
        RuleCompiler compiler = new RuleCompiler(evaluators, bucketing);
        SortedMap<String, CompiledFlag> flags = new TreeMap<>();
        definitions.forEach((name, written) -> {
            if (!wanted.test(name)) return;
            Map<String, ?> definition = asObject(written);
            Map<String, ?> merged = merge(metadata, asObject(definition.get(METADATA)));
            flags.put(name, new CompiledFlag(name, definition, merged, compiler, bucketing));
        });
        return new CompiledFlags(Collections.unmodifiableSortedMap(flags), evaluators, metadata, compiler.bytes());
    }

    /** Returns the members of a JSON object; none for any other value. */
    @SuppressWarnings("unchecked") // The names in a JSON object are strings.
    public static Map<String, ?> asObject(@Nullable Object json) {
        return json instanceof Map<?, ?> object ? (Map<String, ?>) object : Map.of();
    }

    private static Map<String, ?> merge(Map<String, ?> base, Map<String, ?> overrides) {
        if (overrides.isEmpty()) return base;
        Map<String, @Nullable Object> merged = new LinkedHashMap<>(base);
        merged.putAll(overrides);
        return merged;
    }

    /** Returns whether the values of a flag may depend on a secret that the server has masked. */
    public boolean isMasked(CompiledFlag flag) {
        String targeting = String.valueOf(flag.definition().get("targeting"));
        String sharedRules = targeting.contains(RuleOperators.REFERENCE) ? evaluators.toString() : "";
        return (flag.variants() + targeting + sharedRules).contains(MaskedSecrets.MASK);
    }

    /** Evaluates every flag, or fails with {@code TOO_LARGE} if the rules take too many steps in total. */
    public Map<String, FlagEvaluation> evaluateAll(Map<String, ?> context, LongSupplier epochMillis) {
        Map<String, FlagEvaluation> results = new LinkedHashMap<>();
        long steps = 0;
        for (CompiledFlag flag : flags.values()) {
            RuleEvaluator evaluator = flag.createEvaluator(context, epochMillis);
            results.put(flag.name(), flag.evaluate(evaluator));
            steps += Math.min(evaluator.steps(), RuleEvaluator.STEPS_MAX);
            if (steps > TOTAL_STEPS_MAX)
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "The rules of all flags take more than " + TOTAL_STEPS_MAX
                                + " steps. Evaluate single flags, or select a flag set.");
        }
        return results;
    }

    /** Returns the flags that differ between the two files, also through a shared rule, or exist in only one. */
    public Set<String> findChanged(CompiledFlags other) {
        Set<String> names = new TreeSet<>(flags.keySet());
        names.addAll(other.flags.keySet());
        names.removeIf(name -> {
            CompiledFlag flag = flags.get(name);
            CompiledFlag former = other.flags.get(name);
            return flag != null && former != null && flag.isSameAs(former);
        });
        return names;
    }
}
