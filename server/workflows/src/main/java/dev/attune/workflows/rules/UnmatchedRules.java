package dev.attune.workflows.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Role;
import dev.attune.api.health.Finding;
import dev.attune.config.release.FileKeys;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.base.problems.ProblemSources;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.policies.OverrideKind;
import dev.attune.services.files.rules.Coverage;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.notify.delivery.NotificationKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists the rules that cover nothing. They are advice, because a rule may precede its files. Not thread-safe; blocks. */
public final class UnmatchedRules implements ProblemSource {
    private static final FilePermissions ALL = FilePermissions.of(Role.ADMIN);
    private static final int CHECKS_PER_ROUND = 50;
    // A large installation is searched less often.
    private static final long PAUSE_MILLIS_PER_PLACE = 50;
    // Imported files, other environments and the time also decide what a rule covers.
    private static final long AGE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();
    private static final Checked NEVER = new Checked(List.of(), 0, List.of());

    private final KeyspaceClient store;
    private final RuleChecker checker;
    private final Map<Place, Checked> results = new LinkedHashMap<>();
    private long nextRoundMillis;

    /** An application, or the environment itself if that is empty. */
    private record Place(String environment, String application) {}

    private record Checked(List<Long> revisions, long timeMillis, List<OpenProblem> problems) {}

    public UnmatchedRules(KeyspaceClient store, RuleChecker checker) {
        this.store = store;
        this.checker = checker;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        if (nowMillis >= nextRoundMillis) {
            int places = new Transactions(store)
                    .read(ReadLevel.STALE, view -> refresh(new RuleFinder(view, checker, ALL, nowMillis)));
            nextRoundMillis = places > CHECKS_PER_ROUND ? nowMillis + places * PAUSE_MILLIS_PER_PLACE : 0;
        }
        return results.values().stream().flatMap(each -> each.problems.stream()).toList();
    }

    /** Checks the places whose results are outdated, the oldest first, and returns the number of all places. */
    private int refresh(RuleFinder finder) {
        List<Place> places = new ArrayList<>();
        for (String environment : finder.listEnvironments()) {
            places.add(new Place(environment, ""));
            finder.listApplications(environment).forEach(each -> places.add(new Place(environment, each)));
        }
        results.keySet().retainAll(Set.copyOf(places));
        places.sort(Comparator.comparingLong(each -> results.getOrDefault(each, NEVER).timeMillis));
        int checks = 0;
        for (Place place : places) {
            if (place.application.isEmpty()) {
                results.put(place, new Checked(List.of(), 0, check(finder, place)));
                continue;
            }
            List<Long> revisions =
                    store.findLastChanges(listInputs(place), finder.view().revision());
            Checked last = results.getOrDefault(place, NEVER);
            if (last.revisions.equals(revisions) && finder.nowMillis() - last.timeMillis < AGE_MILLIS_MAX) continue;
            results.put(place, new Checked(revisions, finder.nowMillis(), check(finder, place)));
            if (++checks == CHECKS_PER_ROUND) break;
        }
        return places.size();
    }

    private static List<KeyRange> listInputs(Place place) {
        List<KeyRange> ranges = new ArrayList<>(List.of(
                FileKeys.pointers(place.environment, place.application),
                FileSettings.all(place.environment, place.application),
                KeyRange.key(CatalogEntry.key(place.environment, place.application)),
                KeyRange.key(EnvironmentSettings.key(place.environment)),
                NotificationKeys.channels(place.environment)));
        for (OverrideKind kind : OverrideKind.values())
            ranges.add(KeyRange.prefix(kind.key(List.of(place.environment, place.application))));
        return ranges;
    }

    private List<OpenProblem> check(RuleFinder finder, Place place) {
        // The suggestion for an unknown name may be another team's application.
        ProblemScope scope =
                checker.coverName(ALL, place.environment, place.application).isEmpty()
                        ? ProblemScope.ADMINISTRATORS
                        : ProblemScope.ofApplication(place.environment, place.application);
        String next = "Correct or remove the rule. To list all, run: attune environment rules " + place.environment;
        try {
            return finder.list(place.environment, place.application).stream()
                    .filter(each -> each.coverage().state() == Coverage.State.NOTHING)
                    .map(each -> new OpenProblem(
                            scope, Finding.advice("rule-matches-nothing", each.title(), each.describeGap(), next)))
                    .toList();
        } catch (AttuneException e) {
            String name = place.environment + "/" + place.application;
            return List.of(new OpenProblem(
                    scope,
                    Finding.advice(
                            ProblemSources.NOT_CHECKED,
                            name,
                            "The rules of " + name + " were not checked: " + e.code(),
                            "For the reason, run: attune application rules " + name)));
        }
    }
}
