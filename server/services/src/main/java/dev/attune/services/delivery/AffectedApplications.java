package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReadingApplication;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the applications that use the files of a write. Thread-safe; blocks. */
record AffectedApplications(InstanceDirectory instances) {

    static List<Coordinate> listFiles(List<FileSnapshot> files) {
        return files.stream().map(FileSnapshot::file).toList();
    }

    /** Returns the scope of the instances that may get one of the files. */
    static InstanceScope findScope(List<FileSnapshot> files) {
        Coordinate first = files.getFirst().file();
        for (FileSnapshot each : files)
            if (each.reachesOthers() || !each.file().application().equals(first.application()))
                return new InstanceScope(first.environment(), "");
        return new InstanceScope(first.environment(), first.application());
    }

    /** The owner of a file that reaches other applications counts only if it has instances. */
    SortedSet<String> listUsers(StoreView view, List<FileSnapshot> files) {
        SortedSet<String> users = listConnected(
                view,
                files.stream()
                        .filter(FileSnapshot::reachesOthers)
                        .map(FileSnapshot::file)
                        .toList());
        Map<String, List<Coordinate>> owned = new TreeMap<>();
        for (FileSnapshot each : files)
            if (!each.reachesOthers())
                owned.computeIfAbsent(each.file().application(), none -> new ArrayList<>())
                        .add(each.file());
        owned.values().forEach(each -> users.addAll(listOwnReaders(view, each)));
        return users;
    }

    /** Returns the readers of private files of one application. That is their owner, unless it is a Nacos group or Spring's shared application. */
    SortedSet<String> listOwnReaders(StoreView view, List<Coordinate> files) {
        String owner = files.getFirst().application();
        SortedSet<String> readers =
                new TreeSet<>(listReaders(view, owner, files).keySet());
        if (readers.isEmpty()) readers.add(owner);
        return readers;
    }

    /** Returns the applications whose connected instances get one of the files. */
    SortedSet<String> listConnected(StoreView view, List<Coordinate> files) {
        return new TreeSet<>(listReaders(view, files).keySet());
    }

    /** Returns the readers of a file with only those listening instances that get another release from its next pointer. */
    Map<String, ConnectedReaders> selectListeners(
            StoreView view, Map<String, ConnectedReaders> all, FileSnapshot file, Pointer next) {
        Map<String, ConnectedReaders> selected = new TreeMap<>(all);
        selected.replaceAll((application, readers) -> {
            if (readers.listening().isEmpty()) return readers;
            Set<String> changed = Stream.of(application, file.file().application())
                    .distinct()
                    .flatMap(each ->
                            instances.listRecords(file.file().environment(), each, view.level()).value().stream())
                    .map(each -> each.spec().toSpec())
                    .filter(each -> ReadingApplication.of(each).equals(application))
                    .filter(each -> next.releaseFor(each) != file.present().releaseFor(each))
                    .map(InstanceSpec::id)
                    .filter(readers.listening()::contains)
                    .collect(Collectors.toSet());
            return new ConnectedReaders(readers.voters(), changed, readers.others());
        });
        return selected;
    }

    /** Returns the connected instances that get one of the files, by application. */
    Map<String, ConnectedReaders> listReaders(StoreView view, List<Coordinate> files) {
        return listReaders(view, "", files);
    }

    private Map<String, ConnectedReaders> listReaders(StoreView view, String owner, List<Coordinate> files) {
        if (files.isEmpty()) return Map.of();
        var affected = InstanceDirectory.Selection.of(files.get(0).environment(), owner)
                .onlyAffectedBy(files);
        return ConnectedReaders.of(instances
                .runQuery(affected, new InstanceQuery.Ids(), view.level())
                .value());
    }
}
