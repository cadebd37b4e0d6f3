package dev.attune.model.flags;

import dev.attune.model.flags.FlagEvaluation.Code;
import dev.attune.model.flags.FlagEvaluation.Failure;
import dev.attune.model.flags.FlagEvaluation.Value;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One flag of a {@link CompiledFlags}, ready for evaluation. Immutable. */
public final class CompiledFlag {
    private final String name;
    private final Map<String, ?> definition;
    private final Map<String, ?> variants;
    private final Map<String, ?> metadata;
    private final Bucketing bucketing;
    // Null if all users get the default.
    private final @Nullable RuleNode rule;
    private final int ruleDigest;
    private final FlagEvaluation byDefault;

    CompiledFlag(
            String name,
            Map<String, ?> definition,
            Map<String, ?> metadata,
            RuleCompiler compiler,
            Bucketing bucketing) {
        this.name = name;
        this.definition = definition;
        this.variants = CompiledFlags.asObject(definition.get("variants"));
        this.metadata = metadata;
        this.bucketing = bucketing;
        Map<String, ?> targeting = CompiledFlags.asObject(definition.get("targeting"));
        RuleNode compiled = null;
        FlagEvaluation result;
        try {
            boolean disabled = "DISABLED".equals(definition.get("state"));
            if (!disabled && !targeting.isEmpty()) compiled = compiler.compile(targeting);
            result = disabled ? selectNothing("DISABLED") : selectDefault(compiled == null ? "STATIC" : "DEFAULT");
        } catch (RuleException e) {
            result = describe(Code.PARSE_ERROR, e);
        }
        this.rule = compiled;
        this.ruleDigest = compiled == null ? 0 : compiler.digest(targeting);
        this.byDefault = result;
    }

    public String name() {
        return name;
    }

    /** Returns the flag as it is written in the file. */
    public Map<String, ?> definition() {
        return definition;
    }

    /** Returns the values by the names of their variants. */
    public Map<String, ?> variants() {
        return variants;
    }

    /** Returns the file's metadata, overridden by the flag's. */
    public Map<String, ?> metadata() {
        return metadata;
    }

    /** Returns a hash of what decides the flag's values, including the shared rules that it uses. It is the same in every process. */
    public int digest() {
        return Bucketing.hash(ruleDigest + " " + definition.get("defaultVariant") + " " + variants);
    }

    /** Returns whether both have the same definition, metadata and shared rules. */
    public boolean isSameAs(CompiledFlag other) {
        return definition.equals(other.definition)
                && metadata.equals(other.metadata)
                && problem().equals(other.problem())
                && ruleDigest == other.ruleDigest;
    }

    /** Returns why the flag's rule or default variant is invalid. */
    public Optional<String> problem() {
        return byDefault instanceof Failure failure ? Optional.of(failure.details()) : Optional.empty();
    }

    /**
     * Evaluates the flag.
     *
     * @param context the attributes of the user. A rule reads only those that it names, so this can be a view
     * @param epochMillis read only by a rule that uses the time
     */
    public FlagEvaluation evaluate(Map<String, ?> context, LongSupplier epochMillis) {
        return rule == null ? byDefault : evaluate(createEvaluator(context, epochMillis));
    }

    RuleEvaluator createEvaluator(Map<String, ?> context, LongSupplier epochMillis) {
        return new RuleEvaluator(name, bucketing, context, epochMillis);
    }

    FlagEvaluation evaluate(RuleEvaluator evaluator) {
        if (rule == null) return byDefault;
        try {
            Object result = evaluator.evaluate(rule);
            FlagEvaluation chosen =
                    result == null ? byDefault : selectVariant(RuleValues.toText(result), "TARGETING_MATCH");
            // Groups of users with other shares would bias a comparison of the variants.
            return chosen instanceof Value found && found.value() != null && evaluator.hasDrawn(result, rule.split())
                    ? new Value(found.value(), found.reason(), found.variant(), metadata, true, evaluator.userHash())
                    : chosen;
        } catch (RuleException e) {
            return describe(Code.GENERAL, e);
        }
    }

    private FlagEvaluation describe(Code code, RuleException cause) {
        return new Failure(code, "The rule of flag " + name + " fails: " + cause.getMessage() + ".", metadata);
    }

    private FlagEvaluation selectNothing(String reason) {
        return new Value(null, reason, "", metadata, false, 0);
    }

    private FlagEvaluation selectDefault(String reason) {
        Object variant = definition.get("defaultVariant");
        return variant == null || variant.equals("")
                ? selectNothing("DEFAULT")
                : selectVariant(RuleValues.toText(variant), reason);
    }

    private FlagEvaluation selectVariant(String variant, String reason) {
        Object value = variants.get(variant);
        if (value != null) return new Value(value, reason, variant, metadata, false, 0);
        String excerpt = RuleException.shorten(variant);
        return new Failure(Code.GENERAL, "Flag " + name + " has no variant " + excerpt + ".", metadata);
    }
}
