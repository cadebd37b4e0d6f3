package dev.attune.autopilot.flags;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.flags.FlagUsageResponse;
import dev.attune.autopilot.signals.LeaderFlagLogs;
import dev.attune.autopilot.signals.SignalNode;
import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagWords;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.health.flags.FlagStanding;
import dev.attune.http.Json;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.flags.EvaluatedFlags;
import dev.attune.services.instances.flags.FlagFinding;
import dev.attune.services.instances.flags.FlagReaders;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Reports who uses the flags of a file, and how their variants fare. It joins the stored records with what the leader has in memory. Thread-safe; blocks. */
public final class FlagUsageService {
    private static final String ASK = "flags";

    private final KeyspaceClient store;
    private final SignalNode node;
    private final Clock clock;

    /** The leader's response. */
    record Recent(List<Reader> readers) {}

    record Reader(String application, List<EvaluatedFlags.Entry> uses, List<FlagStanding> standings) {}

    public FlagUsageService(KeyspaceClient store, SignalNode node, LeaderFlagLogs logs, Clock clock) {
        this.store = store;
        this.node = node;
        this.clock = clock;
        node.answer(ASK, (scope, asked) -> (ObjectNode) Json.tree(
                Records.write(readRecent(logs, new InstanceScope(scope.environment(), scope.application())))));
    }

    private static Recent readRecent(LeaderFlagLogs logs, InstanceScope owner) {
        return new Recent(logs.listApplications().stream()
                .filter(FlagReaders.of(owner)::includes)
                .map(each -> logs.read(
                        each, log -> new Reader(each.application(), EvaluatedFlagRecorder.listUses(log), log.judge(0))))
                .filter(each -> !each.uses.isEmpty() || !each.standings.isEmpty())
                .toList());
    }

    /** Leaves out the applications that the caller may not read. */
    public FlagUsageResponse read(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, FlagSources.FILE);
        InstanceScope owner = new InstanceScope(environment, application);
        Predicate<String> isVisible = name -> caller.rights().allows(Verb.READ, environment, name, "");
        ObjectNode query =
                Json.object().put("ask", ASK).put("environment", environment).put("application", application);
        List<Reader> readers = Records.read(Futures.await(node.ask(Json.write(query))), Recent.class).readers.stream()
                .filter(each -> isVisible.test(each.application))
                .toList();

        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            List<FlagUsageResponse.Use> uses = new ArrayList<>();
            List<FlagUsageResponse.Use> missing = new ArrayList<>();
            for (EvaluatedFlags each : mergeUses(view, owner, readers)) {
                if (!isVisible.test(each.application())) continue;
                each.listOwnedBy(application).forEach(entry -> uses.add(toUse(each, entry)));
                each.entries().stream()
                        .filter(entry -> isStillMissing(view, environment, each, entry))
                        .forEach(entry -> missing.add(toUse(each, entry)));
            }
            uses.sort(Comparator.comparing(FlagUsageResponse.Use::flag));
            missing.sort(Comparator.comparing(FlagUsageResponse.Use::flag));
            return new FlagUsageResponse(
                    uses,
                    missing,
                    readers.stream()
                            .flatMap(each -> listComparisons(view, owner, each))
                            .toList(),
                    view.range(FlagFinding.range(FlagReaders.of(owner))).stream()
                            .map(FlagFinding::decode)
                            .filter(each -> each.owner().equals(application) && isVisible.test(each.application()))
                            .map(FlagUsageService::toFinding)
                            .toList(),
                    listPending(readFile(view, environment, application)));
        });
    }

    private List<EvaluatedFlags> mergeUses(StoreView view, InstanceScope owner, List<Reader> readers) {
        Map<String, EvaluatedFlags> all = new TreeMap<>();
        for (KeyValue each : view.range(EvaluatedFlags.ofReaders(owner))) {
            EvaluatedFlags stored = EvaluatedFlags.decode(each);
            all.put(stored.application(), stored.merge(List.of(), clock.millis()));
        }
        for (Reader each : readers)
            all.put(
                    each.application,
                    all.getOrDefault(each.application, new EvaluatedFlags(each.application, List.of()))
                            .merge(each.uses, clock.millis()));
        return List.copyOf(all.values());
    }

    private static boolean isStillMissing(
            StoreView view, String environment, EvaluatedFlags uses, EvaluatedFlags.Entry entry) {
        return entry.origin() == FlagOrigin.MISSING
                && Stream.of(uses.application(), FlagSources.SHARED_APPLICATION)
                        .map(each -> readFile(view, environment, each))
                        .flatMap(file -> ReportedFlag.readFlags(file, file.current()).stream())
                        .noneMatch(flags -> flags.find(entry.flag()).isPresent());
    }

    private static FileSnapshot readFile(StoreView view, String environment, String owner) {
        return FileSnapshot.read(
                view,
                new FileSnapshot.SettingsCache(),
                new Coordinate(environment, owner, Coordinate.DEFAULT_CLUSTER, FlagSources.FILE));
    }

    private static List<FlagUsageResponse.Pending> listPending(FileSnapshot file) {
        Optional<FlagFile> current = ReportedFlag.readFlags(file, file.current());
        List<FlagUsageResponse.Pending> pending = new ArrayList<>();
        for (RolloutLock lock : file.pointer().map(Pointer::locks).orElse(List.of())) {
            FlagFile next = ReportedFlag.readFlags(file, lock.release()).orElse(null);
            if (next == null || lock.isOfWrite()) continue;
            for (Flag each : next.flags())
                if (!next.readDefinition(each.name()).equals(current.flatMap(all -> all.readDefinition(each.name()))))
                    pending.add(new FlagUsageResponse.Pending(each.name(), FlagWords.summarize(each), lock.rollout()));
        }
        return pending;
    }

    /** Returns the newest definition of each flag that instances still get. */
    private static Stream<FlagUsageResponse.Comparison> listComparisons(
            StoreView view, InstanceScope owner, Reader reader) {
        InstanceScope application = new InstanceScope(owner.environment(), reader.application);
        Map<String, FlagStanding> newest = new TreeMap<>();
        for (FlagStanding each : reader.standings)
            if (FlagReaders.findOwner(reader.application, each.version().origin())
                            .equals(owner.application())
                    && ReportedFlag.findServed(view, application, each.version())
                            .isPresent()) newest.put(each.version().flag(), each);
        return newest.values().stream()
                .map(each -> new FlagUsageResponse.Comparison(
                        each.version().flag(),
                        reader.application,
                        ApiValues.time(each.sinceMillis()),
                        each.variants().stream()
                                .map(FlagUsageService::toVariant)
                                .toList()));
    }

    private static FlagUsageResponse.Use toUse(EvaluatedFlags uses, EvaluatedFlags.Entry entry) {
        return new FlagUsageResponse.Use(entry.flag(), uses.application(), ApiValues.time(entry.lastMillis()));
    }

    private static FlagUsageResponse.Variant toVariant(FlagStanding.Variant variant) {
        double seconds = variant.total().meanSeconds();
        return new FlagUsageResponse.Variant(
                variant.name(),
                Math.round(variant.total().work()),
                Math.round(variant.total().failures()),
                Double.isFinite(seconds) ? Math.round(10_000 * seconds) / 10.0 : null,
                variant.verdict().users(),
                variant.verdict().failingUsers(),
                variant.verdict().result().word());
    }

    private static FlagUsageResponse.Finding toFinding(FlagFinding finding) {
        return new FlagUsageResponse.Finding(
                finding.flag(),
                finding.variant(),
                finding.application(),
                ApiValues.time(finding.timeMillis()),
                finding.takenBack(),
                finding.describe() + " " + finding.remedy());
    }
}
