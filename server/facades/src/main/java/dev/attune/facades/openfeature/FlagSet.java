package dev.attune.facades.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.attune.config.record.Excerpts;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.time.Instant;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The flags of a file in flagd's format. Parsing is lenient, because stored files may be invalid. Immutable. */
final class FlagSet {
    /** The context attribute under which a rule finds the flag's key and the time. */
    static final String PROPERTIES = "$flagd";

    static final String FLAG_KEY = "flagKey";
    static final String FLAG_SET_ID = "flagSetId";
    static final FlagSet EMPTY = parse("{\"flags\":{}}", Bucketing.CURRENT);

    private static final String EVALUATORS = "$evaluators";
    private static final long METADATA_ENTRY_BYTES = 50;
    private static final int TOTAL_STEPS_MAX = 20_000_000;

    private final Supplier<String> text;
    private final JsonNode evaluators;
    private final JsonNode metadata;
    private final SortedMap<String, Flag> flags;
    private final Bucketing bucketing;
    private final Set<String> setIds;
    private final long copiedRuleBytes;

    /**
     * One flag.
     *
     * @param definition the flag as it is written in the file
     * @param rule the linked targeting rule; null for none
     * @param ruleError why the rule is invalid; empty if it is valid
     * @param metadata the file's metadata, overridden by the flag's
     */
    private record Flag(JsonNode definition, JsonNode rule, String ruleError, JsonNode metadata) {
        String flagSetId() {
            return metadata.path(FLAG_SET_ID).asText("");
        }
    }

    private FlagSet(
            Supplier<String> text,
            JsonNode evaluators,
            JsonNode metadata,
            SortedMap<String, Flag> flags,
            Bucketing bucketing,
            Set<String> setIds,
            long copiedRuleBytes) {
        this.text = text;
        this.evaluators = evaluators;
        this.metadata = metadata;
        this.flags = Collections.unmodifiableSortedMap(flags);
        this.bucketing = bucketing;
        this.setIds = setIds;
        this.copiedRuleBytes = copiedRuleBytes;
    }

    /** Fails with {@code INVALID_ARGUMENT} if the content is not JSON. */
    static FlagSet parse(String text, Bucketing bucketing) {
        return parse(text, bucketing, name -> true);
    }

    /** Parses only the wanted flags, so that the file's metadata is not copied into the others. */
    static FlagSet parse(String text, Bucketing bucketing, Predicate<String> wanted) {
        JsonNode file = Json.tree(Bytes.utf8(text));
        JsonNode metadata = merge(Json.object(), file.path("metadata"));
        RuleLinker linker = new RuleLinker(file.path(EVALUATORS));
        SortedMap<String, Flag> flags = new TreeMap<>();
        JsonNode definitions = file.path("flags");
        long limit = MemoryBudget.ofHeap().files().limit();
        if (estimateInheritedBytes(metadata, definitions.size()) > limit)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The file's metadata is copied into each flag, which needs more than " + limit
                            + " bytes, this node's limit (derived from ATTUNE_HEAP).");
        for (Map.Entry<String, JsonNode> each : definitions.properties())
            if (wanted.test(each.getKey())) flags.put(each.getKey(), parse(each.getValue(), metadata, linker));
        if (definitions.isArray())
            for (JsonNode each : definitions)
                if (each.hasNonNull("key") && wanted.test(each.get("key").asText()))
                    flags.put(each.get("key").asText(), parse(each, metadata, linker));
        Set<String> setIds = flags.values().stream().map(Flag::flagSetId).collect(Collectors.toSet());
        return new FlagSet(() -> text, file.path(EVALUATORS), metadata, flags, bucketing, setIds, linker.copiedBytes());
    }

    /** Returns the estimated memory of the rules that were copied to resolve their references. */
    long copiedRuleBytes() {
        return copiedRuleBytes;
    }

    /** Estimates the memory for the copies of the file's metadata in its flags and in their evaluations. */
    long estimateInheritedBytes() {
        return estimateInheritedBytes(metadata, flags.size());
    }

    private static long estimateInheritedBytes(JsonNode metadata, int flags) {
        return flags
                * (METADATA_ENTRY_BYTES * metadata.size() + metadata.toString().length());
    }

    private static Flag parse(JsonNode definition, JsonNode fileMetadata, RuleLinker linker) {
        JsonNode metadata =
                definition.has("metadata") ? merge(fileMetadata, definition.path("metadata")) : fileMetadata;
        JsonNode targeting = definition.path("targeting");
        if (!targeting.isObject() || targeting.isEmpty()) return new Flag(definition, NullNode.instance, "", metadata);
        try {
            return new Flag(definition, linker.link(targeting), "", metadata);
        } catch (RuleException e) {
            return new Flag(definition, NullNode.instance, String.valueOf(e.getMessage()), metadata);
        }
    }

    private static ObjectNode merge(JsonNode base, JsonNode overrides) {
        ObjectNode merged = Json.object();
        base.properties().forEach(each -> merged.set(each.getKey(), each.getValue()));
        overrides.properties().forEach(each -> merged.set(each.getKey(), each.getValue()));
        return merged;
    }

    /** Returns a view of the flags of these flag sets, so that a watch retains no copy. The empty id selects flags without one. */
    FlagSet select(Set<String> flagSetIds) {
        Set<String> found = Set.copyOf(Sets.intersection(flagSetIds, setIds));
        if (found.size() == setIds.size()) return this;
        SortedMap<String, Flag> selected = Maps.filterValues(flags, flag -> found.contains(flag.flagSetId()));
        JsonNode shared = flagSetIds.contains(metadata.path(FLAG_SET_ID).asText("")) ? metadata : Json.object();
        return new FlagSet(() -> write(selected, shared), evaluators, shared, selected, bucketing, found, 0);
    }

    private String write(Map<String, Flag> selected, JsonNode shared) {
        ObjectNode file = Json.object();
        ObjectNode definitions = file.putObject("flags");
        selected.forEach((key, flag) ->
                definitions.set(key, merge(flag.definition, Json.object()).set("metadata", flag.metadata)));
        if (evaluators.isObject()) file.set(EVALUATORS, evaluators);
        file.set("metadata", shared);
        return file.toString();
    }

    /** Returns the content for providers that evaluate flags themselves. */
    String text() {
        return text.get();
    }

    JsonNode metadata() {
        return metadata;
    }

    boolean isEmpty() {
        return setIds.isEmpty();
    }

    Set<String> names() {
        return flags.keySet();
    }

    /** Returns the flags that differ between the two sets, or exist in only one. */
    Set<String> findChanged(FlagSet other) {
        Set<String> names = new TreeSet<>(flags.keySet());
        names.addAll(other.flags.keySet());
        IdentityHashMap<JsonNode, HashCode> digests = new IdentityHashMap<>();
        names.removeIf(name -> {
            Flag flag = flags.get(name);
            Flag former = other.flags.get(name);
            return flag != null
                    && former != null
                    && flag.definition.equals(former.definition)
                    && flag.metadata.equals(former.metadata)
                    && flag.ruleError.equals(former.ruleError)
                    && digest(flag.rule, digests).equals(digest(former.rule, digests));
        });
        return names;
    }

    /** Reads a shared rule once, however many rules use it. */
    private static HashCode digest(JsonNode rule, IdentityHashMap<JsonNode, HashCode> known) {
        HashCode digest = known.get(rule);
        if (digest != null) return digest;
        Hasher hasher = Hashing.murmur3_128()
                .newHasher()
                .putUnencodedChars(rule.getNodeType().name())
                .putUnencodedChars(rule.asText());
        rule.fieldNames().forEachRemaining(hasher::putUnencodedChars);
        for (JsonNode child : rule) hasher.putBytes(digest(child, known).asBytes());
        digest = hasher.hash();
        if (rule.isContainerNode()) known.put(rule, digest);
        return digest;
    }

    /** Evaluates every flag, or fails with {@code TOO_LARGE} if the rules take too many steps in total. */
    Map<String, FlagEvaluation> evaluateAll(JsonNode context) {
        ObjectNode data = merge(context, Json.object());
        Map<String, FlagEvaluation> results = new LinkedHashMap<>();
        long steps = 0;
        for (String name : names()) {
            RuleEvaluator evaluator = new RuleEvaluator(bucketing);
            results.put(name, evaluate(name, data, evaluator));
            steps += Math.min(evaluator.steps(), RuleEvaluator.STEPS_MAX);
            if (steps > TOTAL_STEPS_MAX)
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "The rules of all flags take more than " + TOTAL_STEPS_MAX
                                + " steps. Evaluate single flags, or select a flag set.");
        }
        return results;
    }

    /** @param context the attributes of the user, as a JSON object */
    FlagEvaluation evaluate(String name, JsonNode context) {
        return evaluate(name, merge(context, Json.object()), new RuleEvaluator(bucketing));
    }

    private FlagEvaluation evaluate(String name, ObjectNode data, RuleEvaluator evaluator) {
        Flag flag = flags.get(name);
        if (flag == null)
            return new FlagEvaluation.Failure(
                    FlagEvaluation.Code.FLAG_NOT_FOUND, "There is no flag " + name + ".", metadata);
        if (flag.definition.path("state").asText().equals("DISABLED"))
            return new FlagEvaluation.Value(null, "DISABLED", "", flag.metadata);
        if (!flag.ruleError.isEmpty()) return ruleFailure(FlagEvaluation.Code.PARSE_ERROR, name, flag, flag.ruleError);
        if (flag.rule.isNull()) return selectDefault(name, flag, "STATIC");
        data.putObject(PROPERTIES)
                .put(FLAG_KEY, name)
                .put("timestamp", Instant.now().getEpochSecond());
        try {
            JsonNode result = evaluator.evaluate(flag.rule, data);
            return result.isNull()
                    ? selectDefault(name, flag, "DEFAULT")
                    : selectVariant(name, flag, RuleValues.toText(result), "TARGETING_MATCH");
        } catch (RuleException e) {
            return ruleFailure(FlagEvaluation.Code.GENERAL, name, flag, String.valueOf(e.getMessage()));
        }
    }

    private static FlagEvaluation ruleFailure(FlagEvaluation.Code code, String name, Flag flag, String cause) {
        return new FlagEvaluation.Failure(code, "The rule of flag " + name + " fails: " + cause + ".", flag.metadata);
    }

    private static FlagEvaluation selectDefault(String name, Flag flag, String reason) {
        String variant = flag.definition.path("defaultVariant").asText("");
        return variant.isEmpty()
                ? new FlagEvaluation.Value(null, "DEFAULT", "", flag.metadata)
                : selectVariant(name, flag, variant, reason);
    }

    private static FlagEvaluation selectVariant(String name, Flag flag, String variant, String reason) {
        JsonNode value = flag.definition.path("variants").get(variant);
        return value == null
                ? new FlagEvaluation.Failure(
                        FlagEvaluation.Code.GENERAL,
                        "Flag " + name + " has no variant " + Excerpts.truncate(variant, RuleException.LENGTH_MAX)
                                + ".",
                        flag.metadata)
                : new FlagEvaluation.Value(value, reason, variant, flag.metadata);
    }
}
