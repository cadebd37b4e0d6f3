package dev.attune.server.node;

import dev.attune.access.Principal;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.ReadingApplication;
import dev.attune.http.Authorizer;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.TokenProblems;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.DatedProblem;
import dev.attune.services.base.problems.ProblemMonitor;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells the write path which instances are connected, and which are refused. */
record ClusterInstanceReader(
        InstanceDirectory directory, ProblemMonitor problems, List<FacadeOptions> facades, Authorizer tokens)
        implements InstanceReader {
    @Override
    public FleetView<List<InstanceRecord>> list(String environment, String application, ReadLevel level) {
        return directory.listRecords(environment, application, level);
    }

    @Override
    public List<String> listRefused(String environment) {
        List<String> applications = new ArrayList<>();
        for (DatedProblem each : problems.latest())
            if (each.problem().finding().code().equals(TokenProblems.REFUSED)
                    && each.problem().scope().environment().equals(environment))
                applications.addAll(each.problem().scope().applications());
        return applications;
    }

    @Override
    public boolean mayHaveRefreshing(String environment) {
        return facades.stream()
                .anyMatch(each -> each.protocol().name().equals(ReadingApplication.REFRESHING_PROTOCOL)
                        && each.protocol().servesFiles(each.settings(), environment));
    }

    @Override
    public long countRefreshing(List<Coordinate> files) {
        var readers = InstanceDirectory.Selection.of(files.getFirst().environment(), "")
                .onlyAffectedBy(files);
        return directory.runQuery(readers, new InstanceQuery.Ids(), ReadLevel.STALE).value().stream()
                .flatMap(part -> part.result().silent().entrySet().stream())
                .flatMap(each -> each.getValue().stream()
                        .filter(ReadingApplication::needsRefresh)
                        .map(id -> Map.entry(each.getKey(), id)))
                .distinct()
                .count();
    }

    @Override
    public List<Principal> listAnonymous(String environment) {
        return facades.stream()
                .filter(each -> each.protocol().servesFiles(each.settings(), environment))
                .flatMap(each -> each.anonymousToken().stream())
                // A token that is no longer valid has nothing to lose.
                .map(each -> Futures.await(
                        tokens.authenticate(Optional.of(each.text())).exceptionally(refused -> Principal.ANONYMOUS)))
                .toList();
    }
}
