package dev.attune.services.files.policies;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.tuning.policy.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the active policies. Thread-safe; blocks. */
public final class PolicyFiles {
    private final KeyspaceClient reads;
    private final PolicyCache policyCache;

    /** A policy, and the file that contains it. */
    public record Found(Coordinate file, Policy policy) {}

    public PolicyFiles(KeyspaceClient reads, PolicyCache policyCache) {
        this.reads = reads;
        this.policyCache = policyCache;
    }

    /** Returns the policies in the application and overlay of a file, in the order of their files. A file that cannot be parsed is left out. */
    public List<Found> findInOverlayOf(StoreView view, Coordinate file) {
        if (!hasPolicyFiles(view, file)) return List.of();
        return read(view, PolicyTexts.sources(file.environment(), file.application(), file.cluster()));
    }

    /** Returns whether the application of a file may have a policy file. */
    public static boolean hasPolicyFiles(StoreView view, Coordinate file) {
        return view.firstKey(PolicyTexts.sources(file.environment(), file.application()))
                .isPresent();
    }

    /** Returns the policies in all overlays of one application, or of all applications if none is given. */
    public List<Found> findAll(StoreView view, String environment, Optional<String> application) {
        return read(
                view,
                application.isPresent()
                        ? PolicyTexts.sources(environment, application.get())
                        : PolicyTexts.sourcesBelow(environment + "/"));
    }

    /** Returns the policies in a valid text that is not released yet. */
    public List<Found> parse(Coordinate file, String text) {
        return policyCache.parse(file, text).stream()
                .map(each -> new Found(file, each))
                .toList();
    }

    /** Returns why this version cannot read a release of a policy file, or an empty string. */
    public String findProblem(Coordinate file, long release) {
        return policyCache.page(file, release).problem();
    }

    private List<Found> read(StoreView view, KeyRange sources) {
        List<KeyValue> indexEntries = view.range(sources);
        List<Coordinate> files = new ArrayList<>();
        for (KeyValue each : indexEntries) files.add(PolicyTexts.source(each.key()));
        if (files.isEmpty()) return List.of();
        List<KeyValue> pointers =
                view.getAll(files.stream().map(FileKeys::pointer).toList());
        PolicySizeLimit.requireLoadable(reads, files, pointers);
        return all(files, pointers);
    }

    private List<Found> all(List<Coordinate> files, List<@Nullable KeyValue> pointers) {
        List<Found> found = new ArrayList<>();

        for (int i = 0; i < files.size(); i++) {
            KeyValue at = pointers.get(i);
            Pointer pointer = at == null ? null : Pointer.decode(at);
            if (pointer == null || pointer.isDeleted()) continue;
            Coordinate file = files.get(i);
            long release = pointer.stable();
            PolicyCache.Page page = policyCache.page(file, release);
            page.policies().forEach(each -> found.add(new Found(file, each)));
        }
        return found;
    }
}
