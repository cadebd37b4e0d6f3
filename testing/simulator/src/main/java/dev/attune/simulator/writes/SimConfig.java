package dev.attune.simulator.writes;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.simulator.writes.SimFile.Release;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configuration of an instance.
 *
 * @param releases those of the files that it reads, starting with the shared one
 * @param values what the application gets, which leaves out the rejected values that are held back
 */
record SimConfig(List<Release> releases, Map<String, String> values) {
    private static final String NO_DIGEST = "0".repeat(64);

    static SimConfig of(List<Release> releases) {
        Map<String, String> values = new TreeMap<>();
        releases.forEach(each -> values.putAll(each.values()));
        return new SimConfig(releases, values);
    }

    SimConfig with(Release next) {
        return of(releases.stream()
                .map(each -> each.file() == next.file() ? next : each)
                .toList());
    }

    boolean hasSameReleases(SimConfig other) {
        return releases.equals(other.releases);
    }

    /** Returns the releases of the application's own files. */
    List<Release> listOwn() {
        return releases.subList(1, releases.size());
    }

    /** Returns a release together with the one that it imports. */
    List<Release> listLayers(Release own) {
        return own.file() == SimFile.POOL ? List.of(own) : List.of(own, releases.get(0));
    }

    /** Returns the own files that differ from an earlier configuration, also through their import. */
    List<Release> listChangedFiles(SimConfig before) {
        return listOwn().stream()
                .filter(each -> !before.releases.containsAll(listLayers(each)))
                .toList();
    }

    Map<String, String> listChangedValues(SimConfig before) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.entrySet().removeAll(before.values.entrySet());
        return changed;
    }

    ConfigUpdate toUpdate(SimConfig before) {
        return new ConfigUpdate(
                1, false, listChangedFiles(before).stream().map(this::toContent).toList(), List.of());
    }

    private FileContent toContent(Release own) {
        List<FileLayer> layers = listLayers(own).stream()
                .map(each -> new FileLayer(
                        each.file().toCoordinate(), each.number(), Bytes.EMPTY, each.values(), Map.of(), false))
                .toList();
        return new FileContent(
                own.file().name(),
                Coordinate.DEFAULT_CLUSTER,
                own.number(),
                1,
                NO_DIGEST,
                Bytes.EMPTY,
                of(listLayers(own)).values,
                layers);
    }
}
