package dev.attune.services.write.warnings;

import dev.attune.api.warnings.WarningCode;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.policies.InstanceReader;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Warns of the applications that read a written file, but whose instances cannot connect. */
final class RefusedReaders {
    private RefusedReaders() {}

    static void warn(StoreView view, InstanceReader instances, Set<Coordinate> written) {
        if (written.isEmpty()) return;
        String environment = written.iterator().next().environment();
        ImportGraph graph = new ImportGraph(view, environment);
        for (String application : instances.listRefused(environment)) {
            Set<Coordinate> used = graph.findReadBy(application, (file, pointer) -> List.of(pointer.stable()))
                    .keySet();
            if (!Collections.disjoint(used, written))
                RequestWarnings.add(
                        WarningCode.INSTANCES_REFUSED,
                        "Instances of " + environment + "/" + application
                                + " do not get this change, because their token has expired or was revoked.");
        }
    }
}
