package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.write.course.CourseFacts.Forecast;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the traffic and the readers of some files for the {@link CanaryChoice}, for a write and for its dry run. Not thread-safe; blocks. */
final class CanarySurvey {
    // A larger write is stored first and voted on in a rollout, because every node would have to hold it in memory.
    private static final long PROPOSAL_BYTES_MAX = 2 << 20;

    private final Supplier<TrafficSurvey> survey;
    private final AffectedApplications applications;
    private final List<FileSnapshot> files;
    private final StoreView view;
    // Null until it is needed.
    private @Nullable CanaryChoice choice;

    CanarySurvey(Supplier<TrafficSurvey> survey, AffectedApplications applications, List<FileSnapshot> files) {
        this.survey = survey;
        this.applications = applications;
        this.files = files;
        this.view = files.getFirst().view();
    }

    /** Returns why a write is too large to be proposed to the instances. */
    static Optional<String> findExcess(ProposedWrite proposal) {
        return proposal.measure() > PROPOSAL_BYTES_MAX
                ? Optional.of("the changed files exceed " + (PROPOSAL_BYTES_MAX >> 20) + " MiB")
                : Optional.empty();
    }

    /** See {@link CanaryChoice#requireMetrics}. */
    void requireMetrics() {
        readTraffic().requireMetrics(this::listReaders);
    }

    /** Returns why the traffic of every application rules out a canary. */
    Optional<String> findTrafficGap() {
        if (readTraffic().hasCandidate()) return Optional.empty();
        String application = findJudged().application();
        if (application.isEmpty()) return Optional.of("no application has enough instances and requests");
        return Optional.of(readTraffic()
                .explainTrafficGap(application, listReaders().getOrDefault(application, ConnectedReaders.NONE)));
    }

    /** @param restarts whether the write may restart instances */
    Forecast forecastTest(WriteVotes.DryRunResult result, ProposedWrite proposal, boolean editsRule, boolean restarts) {
        FleetTally votes = result.votes();
        Map<String, ConnectedReaders> readers = listReaders();
        if (editsRule) {
            FileSnapshot file = files.getFirst();
            readers = applications.selectListeners(view, readers, file, proposal.readPointer(file.file()));
            if (CanaryChoice.reachesFewerThan(ConnectedReaders.COMPARED_MIN, votes, readers)) {
                // Otherwise a rule could be widened to all instances, one by one, without a test.
                boolean widens = !file.present().gray().isEmpty() && !CanaryChoice.reachesFewerThan(1, votes, readers);
                String obstacle = "the rule changes the values of fewer than two instances";
                return new Forecast(votes, widens ? Optional.empty() : Optional.of(obstacle), false);
            }
        }
        return new Forecast(
                votes,
                readTraffic().findObstacle(votes, result.forecasts(), readers, restarts),
                readers.values().stream().anyMatch(ConnectedReaders::needsListeners));
    }

    /** Works like {@link #forecastTest}, for a write during an incident. */
    Forecast forecastShortTest(WriteVotes.DryRunResult result, boolean restarts) {
        Optional<String> obstacle = CanaryChoice.findDelay(result.votes(), result.forecasts(), restarts)
                .or(() -> readTraffic().findObstacle(result.votes(), result.forecasts(), listReaders(), false));
        return new Forecast(result.votes(), obstacle, false);
    }

    private CanaryChoice readTraffic() {
        if (choice == null) {
            choice = new CanaryChoice(survey.get().run(findJudged()).orElse(null));
        }
        return choice;
    }

    private Map<String, ConnectedReaders> listReaders() {
        return applications.listReaders(view, AffectedApplications.listFiles(files));
    }

    /** Returns the scope of the applications whose traffic judges the write. */
    private InstanceScope findJudged() {
        InstanceScope scope = AffectedApplications.findScope(files);
        if (scope.application().isEmpty()) return scope;
        SortedSet<String> readers = applications.listOwnReaders(view, AffectedApplications.listFiles(files));
        return new InstanceScope(scope.environment(), readers.size() == 1 ? readers.first() : "");
    }
}
