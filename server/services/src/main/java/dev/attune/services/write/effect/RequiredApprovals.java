package dev.attune.services.write.effect;

import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The approvals that a write needs: those of the strictest application that owns one of its files, or whose values it changes.
 *
 * @param reader the application that needs more than the owners do; null for none
 */
public record RequiredApprovals(int count, @Nullable Reader reader) {
    /** An application, and the written file through which it gets another value. */
    public record Reader(String application, Coordinate file) {
        /** Returns a refusal with the reason why this application has a say. */
        public AttuneException explain(AttuneException refusal) {
            return new AttuneException(
                    refusal.code(), "This changes values of " + application + ": " + refusal.getMessage(), refusal);
        }
    }

    /**
     * Reads nothing, and does not call the supplier, unless some application is stricter than the owners. Blocks.
     *
     * @param owners the applications whose files are written
     */
    public static RequiredApprovals find(
            EnvironmentSettings settings, Collection<String> owners, Supplier<List<ChangedFile>> changes) {
        int own = owners.stream().mapToInt(settings::approvalsOf).max().orElse(settings.approvals());
        RequiredApprovals ofOwners = new RequiredApprovals(own, null);
        Set<String> candidates = new TreeSet<>(settings.applicationApprovals().keySet());
        candidates.removeIf(each -> settings.approvalsOf(each) <= own);
        if (candidates.isEmpty() && settings.approvals() <= own) return ofOwners;
        List<ChangedFile> files = changes.get();
        if (files.isEmpty()) return ofOwners;

        ReaderEffect effect = new ReaderEffect(files);
        if (settings.approvals() > own) candidates.addAll(effect.listCandidates());
        List<String> strictestFirst = candidates.stream()
                .filter(each -> settings.approvalsOf(each) > own)
                .sorted(Comparator.comparingInt(settings::approvalsOf).reversed())
                .toList();
        for (String each : strictestFirst) {
            Optional<Coordinate> cause = effect.findCause(each);
            if (cause.isPresent())
                return new RequiredApprovals(settings.approvalsOf(each), new Reader(each, cause.get()));
        }
        return ofOwners;
    }
}
