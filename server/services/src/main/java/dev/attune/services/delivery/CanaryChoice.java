package dev.attune.services.delivery;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.ForecastGroup;
import dev.attune.services.instances.ConnectedReaders;
import dev.attune.services.instances.traffic.TrafficSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether a canary could tell anything about a write. */
final class CanaryChoice {
    private static final int APPLICATIONS_NAMED = 3;

    private final @Nullable Map<String, TrafficSurvey.Application> survey;

    /** @param survey null if the traffic is unknown. The stage then finds out */
    CanaryChoice(@Nullable Map<String, TrafficSurvey.Application> survey) {
        this.survey = survey;
    }

    /** Returns why an application's traffic rules out a canary. If the leader knows no instance, they may be reconnecting, so the vote decides. */
    Optional<String> findTrafficGap(String application) {
        if (survey == null) return Optional.empty();
        return Optional.ofNullable(survey.get(application))
                .filter(each -> each.instances() > 0)
                .flatMap(each -> ApplicationProtection.ofVoters(each).findGap());
    }

    /** Returns why an application gets no canary, when its traffic rules one out. Its instances decide what it should do about that. */
    String explainTrafficGap(String application, ConnectedReaders readers) {
        Optional<String> gap = readers.count() == 0 ? Optional.empty() : findGap(application, readers);
        return application + " " + gap.or(() -> findTrafficGap(application)).orElseThrow();
    }

    /**
     * Fails with {@code OVERLOADED}, which clients retry, if only an outage of Prometheus keeps a reader from its canary.
     *
     * @param readers lists the instances that read the files, by application. It is called only during an outage
     */
    void requireMetrics(Supplier<Map<String, ConnectedReaders>> readers) {
        if (survey == null
                || survey.values().stream()
                        .noneMatch(
                                each -> each.senders() != null && each.senders().isDown())) return;
        readers.get()
                .forEach((application, own) -> new ApplicationProtection(
                                survey.getOrDefault(application, TrafficSurvey.Application.ABSENT), own)
                        .findDowntime()
                        .ifPresent(why -> {
                            throw new AttuneException(
                                    ErrorCode.OVERLOADED,
                                    "Nothing was published: " + application + " " + why
                                            + ". Repeat the write later, or skip the test with --intended.");
                        }));
    }

    /** Returns whether the traffic of some application allows a canary. */
    boolean hasCandidate() {
        return survey == null
                || survey.isEmpty()
                || survey.keySet().stream()
                        .anyMatch(each -> findTrafficGap(each).isEmpty());
    }

    /**
     * Returns why no affected application gets a canary; empty if one does.
     *
     * @param votes the responses to a dry run
     * @param connected the instances that read the files, by application. For the voters, the dry run counts instead
     * @param restarts whether the environment lets a write restart instances
     */
    Optional<String> findObstacle(
            FleetTally votes,
            List<ForecastGroup> forecasts,
            Map<String, ConnectedReaders> connected,
            boolean restarts) {
        // The real vote refuses the write. If it does not, this one was no reason to skip the stage.
        if (votes.findObjection().isPresent()) return Optional.empty();
        Map<String, Integer> instances = countVoters(votes);
        connected.keySet().forEach(each -> instances.putIfAbsent(each, 0));
        List<String> gaps = new ArrayList<>();
        for (Map.Entry<String, Integer> each : instances.entrySet()) {
            String application = each.getKey();
            List<ChangeForecast> own = forecasts.stream()
                    .filter(group -> group.application().equals(application))
                    .map(ForecastGroup::forecast)
                    .toList();
            ConnectedReaders readers =
                    connected.getOrDefault(application, ConnectedReaders.NONE).withVoters(each.getValue());
            // Nobody knows which keys a client uses that does not vote.
            Optional<String> gap = findGap(application, readers)
                    .or(() -> readers.needsListeners() ? Optional.empty() : findKeyGap(own, restarts));
            if (gap.isEmpty()) return Optional.empty();
            gaps.add(application + " " + gap.get());
        }
        if (gaps.isEmpty()) return Optional.of("no instance reads the files");
        int more = gaps.size() - APPLICATIONS_NAMED;
        return Optional.of(String.join("; ", gaps.subList(0, Math.min(gaps.size(), APPLICATIONS_NAMED)))
                + (more > 0 ? "; and " + more + " more" : ""));
    }

    /** Returns why a test would not fit into the time of a repair. */
    static Optional<String> findDelay(FleetTally votes, List<ForecastGroup> forecasts, boolean restarts) {
        if (restarts
                && forecasts.stream()
                        .flatMap(each -> each.forecast().entries().stream())
                        .anyMatch(each -> each.status().effect() == KeyStatus.Effect.RESTART_REQUIRED))
            return Optional.of("a restart takes longer than a test in an incident");
        return votes.describeSilence(_ -> true)
                .filter(_ -> votes.agreed().values().stream().allMatch(each -> each < ConnectedReaders.COMPARED_MIN));
    }

    /** Returns whether a write that nobody objects to reaches fewer than this many instances of each application. */
    static boolean reachesFewerThan(int limit, FleetTally votes, Map<String, ConnectedReaders> connected) {
        Map<String, Integer> instances = countVoters(votes);
        connected.forEach((application, readers) ->
                instances.merge(application, readers.listening().size(), Integer::sum));
        return votes.findObjection().isEmpty() && instances.values().stream().allMatch(count -> count < limit);
    }

    private static Map<String, Integer> countVoters(FleetTally votes) {
        Map<String, Integer> instances = new TreeMap<>(votes.agreed());
        votes.others().forEach(each -> instances.merge(each.application(), 1, Integer::sum));
        return instances;
    }

    private Optional<String> findGap(String application, ConnectedReaders readers) {
        TrafficSurvey.Application traffic = survey == null ? null : survey.get(application);
        if (traffic != null && traffic.instances() > 0) return new ApplicationProtection(traffic, readers).findGap();
        return readers.needsListeners()
                ? Optional.of("does not vote, and the leader does not know its metrics yet")
                : ApplicationProtection.findInstanceGap(readers);
    }

    private static Optional<String> findKeyGap(List<ChangeForecast> forecasts, boolean restarts) {
        if (forecasts.isEmpty() || forecasts.stream().anyMatch(each -> each.omitted() > 0)) return Optional.empty();
        boolean needsRestart = false;
        for (ChangeForecast forecast : forecasts) {
            for (ChangeForecast.Entry each : forecast.entries()) {
                if (each.warning() == ChangeForecast.Warning.UNCHECKED
                        || !each.status().effect().isIneffective()) return Optional.empty();
                needsRestart |= each.status().effect() == KeyStatus.Effect.RESTART_REQUIRED;
            }
        }
        if (needsRestart) return restarts ? Optional.empty() : Optional.of("uses the change only after a restart");
        return Optional.of("uses no changed key");
    }
}
