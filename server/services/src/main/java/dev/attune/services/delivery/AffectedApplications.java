package dev.attune.services.delivery;

import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.keyspace.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the applications that use the files of a write. Thread-safe; blocks. */
record AffectedApplications(InstanceDirectory instances) {

    /** Asks the other nodes only about files that reach other applications. The owner of such a file counts only if it has instances. */
    SortedSet<String> listUsers(StoreView view, List<FileSnapshot> files) {
        SortedSet<String> users = listConnected(
                view,
                files.stream()
                        .filter(FileSnapshot::reachesOthers)
                        .map(FileSnapshot::file)
                        .toList());
        for (FileSnapshot each : files)
            if (!each.reachesOthers()) users.add(each.file().application());
        return users;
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
            Set<String> changed =
                    Futures.await(instances.list(file.file().environment(), application, view.level())).value().stream()
                            .map(each -> each.spec().toSpec())
                            .filter(each ->
                                    next.releaseFor(each) != file.present().releaseFor(each))
                            .map(InstanceSpec::id)
                            .filter(readers.listening()::contains)
                            .collect(Collectors.toSet());
            return new ConnectedReaders(readers.voters(), changed, readers.others());
        });
        return selected;
    }

    /** Returns the connected instances that get one of the files, by application. */
    Map<String, ConnectedReaders> listReaders(StoreView view, List<Coordinate> files) {
        if (files.isEmpty()) return Map.of();
        view.beforeWaiting();
        var affected =
                InstanceDirectory.Selection.of(files.get(0).environment(), "").onlyAffectedBy(files);
        return ConnectedReaders.of(Futures.await(instances.query(affected, new InstanceQuery.Ids(), view.level()))
                .value());
    }
}
