package dev.attune.autopilot.tuning.service;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.policies.PolicySizeLimit;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Outcome;
import dev.attune.tuning.decision.Replay;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads policies and their decisions for a caller, who needs read permission for both a policy's file and the file of
 * its key. Lists omit the other policies. Any node serves any call. The methods block.
 */
public final class PolicyQueryService {
    /** The maximum number of decisions that one request scans. */
    static final int SCANNED_MAX = 2_000;

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9][0-9.]*");
    private static final int PAGE = 200;
    private static final int DECISIONS_BYTES_MAX = 16 << 20;
    /** The outcomes of decisions that proposed nothing, or nothing new. The last two are those of stored hill climbing decisions. */
    private static final Set<String> QUIET = Set.of(Outcome.NOTHING.name(), "WATCH", "REST");

    private final KeyspaceClient reads;
    private final InstanceReader instances;
    private final PolicyCache cachedPolicies;

    public PolicyQueryService(KeyspaceClient reads, InstanceReader instances, PolicyCache cachedPolicies) {
        this.instances = instances;
        this.reads = reads;
        this.cachedPolicies = cachedPolicies;
    }

    /** Returns the policies of an environment by application, without their instances and untuned files. */
    public List<AppPolicies> list(Principal caller, String environment) {
        caller.require(List.of(Verb.READ), environment, "", "");
        TuningSnapshot snapshot = TuningSnapshot.read(reads, ReadLevel.LINEARIZABLE);
        List<AppPolicies> apps = new ArrayList<>();

        for (List<Coordinate> each : snapshot.sources().values())
            if (each.get(0).environment().equals(environment)) {
                AppPolicies own = AppPolicies.read(reads, InstanceReader.NONE, cachedPolicies, snapshot, each);
                AppPolicies app = apps.isEmpty() ? own : own.withRulesOf(apps.get(0));
                app.view()
                        .pointers()
                        .keySet()
                        .retainAll(app.tuning().stream()
                                .map(policy -> policy.target().toString())
                                .collect(Collectors.toSet()));
                apps.add(app);
            }
        return apps.stream().map(each -> each.visibleTo(caller)).toList();
    }

    /** Returns one policy. Fails with {@code NOT_FOUND}. */
    public PolicyContext one(Principal caller, PolicyId id) {
        return one(caller, Verb.READ, id);
    }

    /** Returns one policy, and requires the permission {@code verb} for the file of its key. */
    PolicyContext one(Principal caller, Verb verb, PolicyId id) {
        caller.require(List.of(verb), id.environment(), id.application(), "");
        TuningSnapshot snapshot = TuningSnapshot.read(reads, ReadLevel.LINEARIZABLE);
        List<Coordinate> sources = snapshot.sources().get(id.environment() + "/" + id.application());
        if (sources == null) throw absent(id);
        AppPolicies app = AppPolicies.read(reads, instances, cachedPolicies, snapshot, sources);
        LoadedPolicy policy = app.find(id.name())
                .orElseThrow(() -> sources.stream()
                        .filter(file ->
                                snapshot.isSkipped(file) && caller.rights().allows(Verb.READ, file))
                        .findFirst()
                        .map(file -> new AttuneException(
                                ErrorCode.FAILED_PRECONDITION, PolicySizeLimit.describeSkipped(file)))
                        .orElseGet(() -> absent(id)));
        caller.require(policy.file(), Verb.READ);
        caller.require(policy.target(), verb);
        int perHour = policy.spec().rhythm().changesPerHour();
        PolicyState state = snapshot.state(id)
                .map(each -> each.withoutClimb(perHour, each.atMillis()))
                .orElseGet(() -> PolicyState.fresh(Memory.start(perHour, 0)));
        return new PolicyContext(app, policy, state);
    }

    private static AttuneException absent(PolicyId id) {
        return new AttuneException(
                ErrorCode.NOT_FOUND,
                "There is no policy " + id.name() + " of " + id.environment() + "/" + id.application() + ".");
    }

    /** Returns the current file that contains the policy's keys. Fails with {@code NOT_FOUND}. */
    TargetFile file(PolicyContext at) {
        return TargetFile.read(cachedPolicies, at.view(), at.policy().target());
    }

    /** A decision with its outcomes. */
    public record Shown(DecisionEntry entry, List<OutcomeEntry> outcomes) {}

    /**
     * A decision with the result of replaying it.
     *
     * @param replays whether the policy makes the same decision from the recorded inputs; empty if that cannot be
     *     checked, as when the policy's text is gone
     */
    public record Explained(Shown shown, Optional<Boolean> replays) {}

    /** Returns one decision with all its inputs. Fails with {@code NOT_FOUND}. */
    public Explained explain(Principal caller, PolicyId id, long number) {
        one(caller, id);
        Shown shown = decision(id, number);
        return new Explained(shown, replays(id, shown.entry()));
    }

    /** Returns one decision. Fails with {@code NOT_FOUND}. */
    public Shown decision(PolicyId id, long number) {
        Optional<KeyValue> found = reads.one(TuneKeys.decision(id, number), ReadLevel.LINEARIZABLE);
        DecisionEntry entry = found.map(each -> DecisionEntry.decode(each.value()))
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND, "There is no decision " + number + " of policy " + id.name() + "."));
        return new Shown(entry, outcomes(id, number, number + 1).getOrDefault(number, List.of()));
    }

    /**
     * Returns the decisions with numbers below {@code before}, newest first.
     *
     * @param before 0 to start with the newest
     * @param quiet whether to include the decisions that proposed nothing
     */
    public List<Shown> decisions(Principal caller, PolicyId id, long before, int limit, boolean quiet) {
        one(caller, id);
        return decisions(id, before, limit, quiet);
    }

    public List<Shown> decisions(PolicyId id, long before, int limit, boolean quiet) {
        long end = before <= 0 ? Long.MAX_VALUE : before;
        return page(id, end, limit, quiet, new ArrayList<>(), 0);
    }

    /**
     * A decision and the similar ones that directly precede it.
     *
     * @param count the number of decisions, including this one
     * @param sinceMillis the time of the oldest
     */
    public record Folded(Shown newest, int count, long sinceMillis) {}

    /** Folds consecutive decisions that changed nothing and differ only in their measurements. The list is newest first. */
    public static List<Folded> fold(List<Shown> decisions) {
        List<Folded> folded = new ArrayList<>();
        for (Shown each : decisions) {
            Folded last = folded.isEmpty() ? null : folded.get(folded.size() - 1);
            long atMillis = each.entry().atMillis();
            if (last != null && repeats(each, last.newest()))
                folded.set(folded.size() - 1, new Folded(last.newest(), last.count() + 1, atMillis));
            else folded.add(new Folded(each, 1, atMillis));
        }
        return folded;
    }

    private static boolean repeats(Shown one, Shown other) {
        return Stream.of(one, other)
                        .allMatch(each ->
                                each.outcomes().isEmpty() && each.entry().made().equals(DecisionEntry.Effect.NOTHING))
                && gist(one.entry()).equals(gist(other.entry()));
    }

    private static List<Object> gist(DecisionEntry entry) {
        DecisionEntry.Said said = entry.said();
        return List.of(
                entry.source().release(),
                said.from(),
                said.to(),
                NUMBER.matcher(said.sentence()).replaceAll(""));
    }

    private List<Shown> page(PolicyId id, long end, int limit, boolean quiet, List<Shown> so, int scanned) {
        long newest = newest(id, end);
        if (newest == 0 || so.size() >= limit || scanned >= SCANNED_MAX) return so;
        long from = Math.max(1, newest - PAGE + 1);
        List<KeyValue> found = readDecisions(TuneKeys.decisions(id, from, newest + 1), so);
        Map<Long, List<OutcomeEntry>> all = outcomes(id, from, newest + 1);
        List<KeyValue> latest = new ArrayList<>(found);
        Collections.reverse(latest);
        for (KeyValue each : latest) {
            DecisionEntry entry = DecisionEntry.decode(each.value());
            boolean wanted = quiet || !QUIET.contains(entry.said().outcome());
            if (wanted && so.size() < limit) so.add(new Shown(entry, all.getOrDefault(entry.number(), List.of())));
        }
        return page(id, from, limit, quiet, so, scanned + PAGE);
    }

    /** Returns the number of the newest decision below {@code end}; 0 for none. */
    private long newest(PolicyId id, long end) {
        if (end != Long.MAX_VALUE) return end - 1;
        return reads.one(TuneKeys.state(id), ReadLevel.LINEARIZABLE)
                .map(each -> PolicyState.decode(each.value()).number())
                .orElse(0L);
    }

    private Map<Long, List<OutcomeEntry>> outcomes(PolicyId id, long from, long to) {
        List<KeyValue> found = reads.range(TuneKeys.outcomes(id, from, to), ReadLevel.STALE);
        Map<Long, List<OutcomeEntry>> all = new TreeMap<>();
        for (KeyValue each : found) {
            String[] parts = each.key().toUtf8().split("/", -1);
            all.computeIfAbsent(Long.parseLong(parts[5]), none -> new ArrayList<>())
                    .add(OutcomeEntry.decode(each.value()));
        }
        return all;
    }

    public Optional<Boolean> replays(PolicyId id, DecisionEntry entry) {
        Coordinate file = entry.source().coordinate(id);
        try {
            PolicyCache.Page page = cachedPolicies.page(file, entry.source().release());
            return LoadedPolicy.in(page, file).stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .filter(each -> each.spec().unsupported().isEmpty()
                            && entry.source().model() == null)
                    .flatMap(each -> Replay.verify(each.decider(), entry.recordBytes()));
        } catch (RuntimeException failure) {
            return Optional.empty();
        }
    }

    /** Reads further decisions if they fit. Each decision repeats the value of its key several times. */
    private List<KeyValue> readDecisions(KeyRange range, List<Shown> retained) {
        long held = retained.stream()
                .mapToLong(each -> each.entry().record().length()
                        + each.entry().said().sentence().length())
                .sum();
        long bytes = reads.measure(List.of(range));
        if (held + bytes > DECISIONS_BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The decisions exceed " + DECISIONS_BYTES_MAX + " bytes. Read them one at a time.");
        return reads.range(range, ReadLevel.STALE);
    }
}
