package dev.attune.services.instances.subscribe;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.http.memory.LargeWork;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.config.UnsetSecretNotes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.instances.subscribe.cache.Loaded;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The content of an application's files for one reader at one moment. A file's keys override those of its imports.
 * Placeholders are either left as written or resolved against all the reader's files. Not thread-safe.
 */
final class Contents {
    private final String environment;
    private final String application;
    private final Collection<String> names;
    private final ViewKey view;
    private final Function<FileName, @Nullable Loaded> find;
    private final DerivedMemoryLimit expansion = ExpansionLimit.forResolvedValues(NodeLimits.parsing());
    private final Placeholders placeholders = new Placeholders(this::value).reportMemoryTo(this::countExpansion);
    private final LongConsumer admit;
    private @Nullable Map<String, String> everything;
    private long bytes;

    /**
     * @param names the application's files, in order of precedence
     * @param find the release that the reader gets of a file; null for none
     * @param admit receives the estimated memory as it grows, and throws to end the work
     */
    Contents(
            String environment,
            String application,
            Collection<String> names,
            ViewKey view,
            Function<FileName, @Nullable Loaded> find,
            LongConsumer admit) {
        this.admit = admit;
        this.environment = environment;
        this.application = application;
        this.names = names;
        this.view = view;
        this.find = find;
    }

    /** Returns a file's content; empty if the file does not exist. */
    Optional<FileContent> of(String name) {
        Optional<FileContent> content = build(name);
        content.ifPresent(each -> {
            bytes += SharedUpdate.bytesOf(each);
            admit.accept(bytes);
        });
        return content;
    }

    /** Returns all files of the view. A file that is one secret without a value is missing, so the first one with layers has its note. */
    List<FileContent> listAll() {
        List<FileContent> files = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        for (String name : names) {
            if (!view.sees(name)) continue;
            of(name).ifPresentOrElse(
                            files::add,
                            () -> Optional.ofNullable(parsed(view.locate(application, name)))
                                    .ifPresent(each ->
                                            absent.add(each.written().file().toString())));
        }
        if (!absent.isEmpty())
            files.stream()
                    .filter(each -> !each.layers().isEmpty())
                    .findFirst()
                    .ifPresent(first -> files.set(files.indexOf(first), UnsetSecretNotes.add(first, absent)));
        return files;
    }

    private void countExpansion(long more) {
        long before = expansion.peakBytes();
        expansion.count(more);
        if (expansion.peakBytes() / LargeWork.BYTES > before / LargeWork.BYTES) admit.accept(expansion.peakBytes());
    }

    private Optional<FileContent> build(String name) {
        Loaded found = find.apply(view.locate(application, name));
        if (found == null) return Optional.empty();
        ParsedRelease top = found.parsed();
        if (top.absent()) return Optional.empty();
        FileContent content = top.content();
        if (isFlags(name, content)) return Optional.of(FlagSources.toText(name, content));
        boolean asWritten = view.reader().asWritten();
        if (!asWritten && found.imports().isEmpty() && !found.refers()) return Optional.of(content);
        List<FileLayer> layers = new ArrayList<>();
        long revision = content.revision();
        EffectiveKeys effective =
                found.imports().isEmpty() ? null : effective(name).orElse(null);
        if (effective == null) layers.add(top.written());
        else
            for (Layer each : effective.layers()) {
                ParsedRelease loaded = each.equals(top.layer()) ? top : parsed(each.name());
                if (loaded == null) continue;
                layers.add(loaded.written());
                revision = Math.max(revision, loaded.content().revision());
            }
        Map<String, String> keys = effective == null ? content.keys() : effective.keys();
        return Optional.of(new FileContent(
                content.file(),
                content.cluster(),
                content.release(),
                revision,
                content.sha256(),
                content.text(),
                asWritten || keys == null ? keys : resolved(keys),
                asWritten ? layers : List.of()));
    }

    /** Returns whether the reader gets a file as feature flags, and so without its keys. */
    private boolean isFlags(String name, FileContent content) {
        Map<String, String> keys = content.keys();
        return view.flags().includes(name)
                && (!name.equals(FlagSources.FILE) || (keys != null && FlagSources.areFlags(keys)));
    }

    /** Returns a file's unresolved keys with the source of each; empty if it has no keys. */
    Optional<EffectiveKeys> effective(String name) {
        ParsedRelease top = parsed(view.locate(application, name));
        if (top == null || isFlags(name, top.content())) return Optional.empty();
        return Optional.ofNullable(layer(view.locate(application, name)))
                .map(layer -> EffectiveKeys.of(layer, this::layer));
    }

    /** Returns the files that these keys come from as they are written, highest precedence first. */
    List<FileLayer> listLayers(EffectiveKeys keys) {
        List<FileLayer> layers = new ArrayList<>();
        for (Layer each : keys.layers()) {
            ParsedRelease loaded = parsed(each.name());
            if (loaded != null) layers.add(loaded.written());
        }
        return layers;
    }

    private @Nullable ParsedRelease parsed(FileName name) {
        Loaded loaded = find.apply(name);
        return loaded == null ? null : loaded.parsed();
    }

    private @Nullable Layer layer(FileName name) {
        ParsedRelease loaded = parsed(name);
        return loaded == null ? null : loaded.layer();
    }

    private Map<String, String> resolved(Map<String, String> keys) {
        Map<String, String> resolved = new LinkedHashMap<>();
        keys.forEach((key, value) -> resolved.put(key, resolve(value).text()));
        return resolved;
    }

    /** Resolves a value's placeholders against all the reader's files. */
    Placeholders.Resolved resolve(String written) {
        return placeholders.resolve(written);
    }

    /** Returns those of its files whose keys count for a reader without Spring profiles. */
    List<String> selectMerged(List<String> files) {
        return view.files().isEmpty() ? ProfileFiles.selectForMerge(files, List.of(), environment) : files;
    }

    private @Nullable String value(String name) {
        Map<String, String> all = everything;
        if (all == null) {
            long parsedBytes = 0;
            List<String> present = new ArrayList<>();
            for (String each : names) {
                Loaded loaded = view.sees(each) ? find.apply(view.locate(application, each)) : null;
                if (loaded == null) continue;
                present.add(each);
                parsedBytes += loaded.parsed().bytes();
            }
            admit.accept(parsedBytes);
            MergedKeys merged = new MergedKeys();
            for (String each : selectMerged(present)) effective(each).ifPresent(found -> merged.add(found.keys()));
            everything = all = merged.keys();
        }
        return all.get(name);
    }

    /** Whether the file, or one that it imports, holds placeholders. */
    boolean refers(String name) {
        return refers(view.locate(application, name), new HashSet<>());
    }

    private boolean refers(FileName name, Set<FileName> seen) {
        Loaded loaded = seen.add(name) ? find.apply(name) : null;
        if (loaded == null) return false;
        return loaded.refers() || loaded.imports().stream().anyMatch(each -> refers(each, seen));
    }

    /** Returns the secrets of a file that the reader does not get, because they have no value. */
    List<String> listWithheld(String name) {
        ParsedRelease loaded = parsed(view.locate(application, name));
        return loaded == null ? List.of() : loaded.withheld();
    }

    /** Returns the cluster that the reader gets a file from; empty if there is no such file. */
    Optional<String> cluster(String name) {
        return Optional.ofNullable(parsed(view.locate(application, name)))
                .map(each -> each.content().cluster());
    }
}
