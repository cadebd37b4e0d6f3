package dev.attune.facades.openfeature;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.attune.http.Json;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.flags.Bucketing;
import dev.attune.model.flags.CompiledFlag;
import dev.attune.model.flags.CompiledFlags;
import dev.attune.model.flags.FlagEvaluation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The flags that a node serves from one file, or from some of its flag sets. Immutable. */
final class FlagSet {
    static final String FLAG_SET_ID = "flagSetId";
    static final FlagSet EMPTY = parse("{\"flags\":{}}", Bucketing.CURRENT);

    private static final long METADATA_ENTRY_BYTES = 50;

    private final Supplier<String> text;
    private final CompiledFlags file;
    private final Set<String> setIds;
    // The flags with a secret that the caller may not read.
    private final Set<String> masked;

    private FlagSet(Supplier<String> text, CompiledFlags file, Set<String> setIds, Set<String> masked) {
        this.masked = masked;
        this.text = text;
        this.file = file;
        this.setIds = setIds;
    }

    /** Fails with {@code INVALID_ARGUMENT} if the content is not JSON. */
    static FlagSet parse(String text, Bucketing bucketing) {
        return parse(text, bucketing, name -> true);
    }

    /** Parses only the wanted flags, so that the file's metadata is not copied into the others. */
    static FlagSet parse(String text, Bucketing bucketing, Predicate<String> wanted) {
        Map<String, ?> json = CompiledFlags.asObject(Json.read(Bytes.utf8(text), Object.class));
        int count = json.get("flags") instanceof List<?> array
                ? array.size()
                : CompiledFlags.asObject(json.get("flags")).size();
        long limit = MemoryBudget.ofHeap().files().limit();
        if (estimateInheritedBytes(CompiledFlags.asObject(json.get("metadata")), count) > limit)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The file's metadata is copied into each flag, which needs more than " + limit
                            + " bytes, this node's limit (derived from ATTUNE_HEAP).");
        CompiledFlags file = CompiledFlags.compile(json, bucketing, wanted);
        Set<String> setIds = file.flags().values().stream()
                .map(flag -> readSetId(flag.metadata()))
                .collect(Collectors.toSet());
        Set<String> masked = text.contains(MaskedSecrets.MASK)
                ? Set.copyOf(Maps.filterValues(file.flags(), file::isMasked).keySet())
                : Set.of();
        return new FlagSet(masked.isEmpty() ? () -> text : () -> write(file, masked), file, setIds, masked);
    }

    /** Estimates the memory of the compiled rules, and of the copies of the file's metadata in its flags and their evaluations. */
    long estimateCompiledBytes() {
        return file.ruleBytes()
                + estimateInheritedBytes(file.metadata(), file.flags().size());
    }

    private static long estimateInheritedBytes(Map<String, ?> metadata, int flags) {
        return flags * (METADATA_ENTRY_BYTES * metadata.size() + Json.measure(metadata));
    }

    private static String readSetId(Map<String, ?> metadata) {
        return Objects.toString(metadata.get(FLAG_SET_ID), "");
    }

    /** Returns a view of the flags of these flag sets, so that a watch retains no copy. The empty id selects flags without one. */
    FlagSet select(Set<String> flagSetIds) {
        Set<String> found = Set.copyOf(Sets.intersection(flagSetIds, setIds));
        if (found.size() == setIds.size()) return this;
        CompiledFlags selected = new CompiledFlags(
                Maps.filterValues(file.flags(), flag -> found.contains(readSetId(flag.metadata()))),
                file.evaluators(),
                flagSetIds.contains(readSetId(file.metadata())) ? file.metadata() : Map.of(),
                0);
        return new FlagSet(() -> write(selected, masked), selected, found, masked);
    }

    /** Leaves the masked flags out, because a provider would take the mask for the value. */
    private static String write(CompiledFlags selected, Set<String> masked) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "flags",
                Maps.transformValues(Maps.filterKeys(selected.flags(), name -> !masked.contains(name)), flag -> {
                    Map<String, @Nullable Object> definition = new LinkedHashMap<>(flag.definition());
                    definition.put("metadata", flag.metadata());
                    return definition;
                }));
        if (!selected.evaluators().isEmpty()) json.put(CompiledFlags.EVALUATORS, selected.evaluators());
        json.put("metadata", selected.metadata());
        return Json.write(json).toUtf8();
    }

    /** Returns the content for providers that evaluate flags themselves. */
    String text() {
        return text.get();
    }

    Map<String, ?> metadata() {
        return file.metadata();
    }

    boolean isEmpty() {
        return setIds.isEmpty();
    }

    Set<String> names() {
        return file.flags().keySet();
    }

    /** Returns the flags that differ between the two sets, or exist in only one. */
    Set<String> findChanged(FlagSet other) {
        return file.findChanged(other.file);
    }

    /** Evaluates every flag, or fails with {@code TOO_LARGE} if the rules take too many steps in total. */
    Map<String, FlagEvaluation> evaluateAll(Map<String, ?> context) {
        Map<String, FlagEvaluation> results = file.evaluateAll(context, System::currentTimeMillis);
        masked.forEach(name -> results.replace(name, evaluate(name, context)));
        return results;
    }

    /** @param context the attributes of the user */
    FlagEvaluation evaluate(String name, Map<String, ?> context) {
        CompiledFlag flag = file.flags().get(name);
        if (flag != null && masked.contains(name))
            return new FlagEvaluation.Failure(
                    FlagEvaluation.Code.GENERAL, MaskedSecrets.describe(name), flag.metadata());
        return flag == null
                ? new FlagEvaluation.Failure(
                        FlagEvaluation.Code.FLAG_NOT_FOUND, "There is no flag " + name + ".", metadata())
                : flag.evaluate(context, System::currentTimeMillis);
    }
}
