package dev.attune.services.pipeline;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.Transactions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The rules of {@link EditProtection} below compatibility level 6. There, only values are protected: {@link StoppedValues}, and the values of
 * rollbacks among the {@link EmergencyValues}. Those that are stored still count at level 6. Not thread-safe; blocks.
 */
final class LegacyProtection {
    private final KeyspaceClient store;
    private final ReadLevel level;
    // Values that are stopped during the request stay.
    private final Map<Coordinate, Long> revisions;

    LegacyProtection(KeyspaceClient store, String environment, ReadLevel level) {
        this.store = store;
        this.level = level;
        this.revisions = StoppedValues.listRevisions(store, environment, level);
    }

    /** Returns whether stops and rollbacks store their values. */
    static boolean recordsValues(KeyspaceClient store) {
        return !store.compatibilityLevel().enables(CompatibilityLevel.Behavior.STOPPED_EDITS_STAY);
    }

    /** Returns whether a repeated edit only causes a warning. */
    boolean decidesAlone() {
        return recordsValues(store);
    }

    void warnOf(RepeatedParts repeated, Coordinate file) {
        String path = file.application() + "/" + file.cluster() + "/" + file.file();
        repeated.toWarning()
                .ifPresent(each -> RequestWarnings.add(
                        WarningCode.STOPPED_VALUE, each.about(path).message()));
    }

    /** Returns whether undoing a value needs an override. */
    boolean isBinding(EmergencyValues.Entry value) {
        return store.compatibilityLevel()
                .enables(
                        value.rollback()
                                ? CompatibilityLevel.Behavior.ROLLBACKS_STAY
                                : CompatibilityLevel.Behavior.EMERGENCIES_STAY);
    }

    /** See {@link StoppedValues#checkRepeat}. */
    Optional<String> checkRepeat(
            EditProtection.Candidate write, List<String> overrides, @Nullable BinaryOperator<Bytes> reuse) {
        if (!revisions.containsKey(write.file())) return Optional.empty();
        StoppedValues values = StoppedValues.read(store, write.file());
        Bytes next = write.next();
        // Each run encrypts a secret anew, so its digest matches only with the ciphertext that was stopped.
        if (next != null && reuse != null)
            for (StoppedValues.Stop each : values.stops())
                next = reuse.apply(next, readContent(write.file(), each.release()));
        return values.checkRepeat(write.format(), write.current(), next, overrides, store.compatibilityLevel());
    }

    private Bytes readContent(Coordinate file, long release) {
        return new Transactions(store)
                .read(level, view -> StoppedWrite.readRelease(view, file, release))
                .map(each -> each.release().text())
                .orElse(Bytes.EMPTY);
    }

    Set<Coordinate> listFiles() {
        return revisions.keySet();
    }

    /** Forgets the values of a file once no promotion of this source would repeat one, whichever keys it selects. */
    void forgetUnlessIn(EditProtection.Candidate source) {
        if (source.next() != null
                && StoppedValues.read(store, source.file())
                        .findRepeated(source.format(), source.current(), source.next())
                        .isEmpty()) forget(source.file());
    }

    void forget(Coordinate file) {
        Long revision = revisions.get(file);
        if (revision != null) StoppedValues.forget(store, file, revision);
    }
}
