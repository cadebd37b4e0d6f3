package dev.attune.openfeature;

import dev.attune.model.flags.CompiledFlag;
import dev.attune.model.flags.FlagVersion;
import dev.openfeature.sdk.ImmutableMetadata;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A flag as the provider serves it. Thread-safe.
 *
 * @param withheld why its values are unknown to this instance; null if they are known
 * @param types how the application has evaluated it, also in earlier releases. Thread-safe
 */
record ServedFlag(
        CompiledFlag compiled,
        FlagVersion version,
        ImmutableMetadata metadata,
        @Nullable String withheld,
        List<RequestedType<?>> types) {

    /** Records that the application has got a value of this type. */
    @SuppressWarnings("ReferenceEquality") // The types are constants, and this runs for each evaluation.
    void recordUse(RequestedType<?> type) {
        for (RequestedType<?> known : types) if (known == type) return;
        types.add(type);
    }

    /** Returns why the application would get its fallback value instead of a variant. */
    Optional<String> findProblem() {
        if (withheld != null) return types.isEmpty() ? Optional.empty() : Optional.of(withheld);
        return compiled.problem()
                .or(() -> types.stream()
                        .filter(type -> !compiled.variants().values().stream().allMatch(type::accepts))
                        .findFirst()
                        .map(type -> "Flag " + compiled.name() + " has a variant that is not " + type.words()
                                + ", which the application asks for."));
    }
}
