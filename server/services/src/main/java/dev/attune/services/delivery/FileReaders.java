package dev.attune.services.delivery;

import dev.attune.config.resolve.FileName;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.imports.ImportGraph;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out from the store whether an application reads one of the files of a write. Thread-safe; blocks. */
record FileReaders(KeyspaceClient store, List<Coordinate> files) {

    /** Returns whether the application owns one of the files, or imports or reads it in any overlay. In doubt, it does. */
    boolean includes(String application) {
        if (files.isEmpty()) return false;
        if (files.stream().anyMatch(each -> each.application().equals(application))) return true;
        Set<FileName> written = files.stream().map(FileReaders::toName).collect(Collectors.toSet());
        try {
            return new Transactions(store)
                    .read(
                            ReadLevel.STALE,
                            view -> new ImportGraph(view, files.get(0).environment())
                                    .findReadBy(application, (file, pointer) -> pointer.served()).keySet().stream()
                                            .map(FileReaders::toName)
                                            .anyMatch(written::contains));
        } catch (AttuneException e) {
            return true;
        }
    }

    private static FileName toName(Coordinate file) {
        return new FileName(file.application(), file.file());
    }
}
