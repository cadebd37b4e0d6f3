package dev.attune.services.instances;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Verb;
import dev.attune.api.health.Finding;
import dev.attune.config.release.FileKeys;
import dev.attune.model.AttuneException;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.instances.Instances.Subscribed;
import dev.attune.services.instances.subscribe.DeniedSecrets;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds this node's instances that have read a key whose secret their token may not read. An instance that has lost the permission still
 * has the value, and is sent nothing when it reconnects, so only its next update or start would show that.
 */
public final class DeniedSecretMonitor implements ProblemSource {
    private static final Logger LOG = LoggerFactory.getLogger(DeniedSecretMonitor.class);
    private static final int CHECKS_PER_ROUND = 50;
    private static final int NAMES_SHOWN = 3;

    private final Instances instances;
    private final SubscriptionService subscriptions;
    private final Keyspace keyspace;
    // The least recently checked is first.
    private final Map<Readers, DeniedSecrets> results = new LinkedHashMap<>();
    private volatile List<OpenProblem> problems = List.of();

    /** Instances that get the same keys, apart from canary releases, and may read the same secrets. */
    private record Readers(
            String environment,
            String application,
            List<String> overlays,
            @Nullable String profiles,
            List<String> files,
            FilePermissions permissions) {
        static Readers of(Subscribed instance) {
            InstanceSpec spec = instance.spec();
            return new Readers(
                    spec.environment(),
                    spec.application(),
                    List.of(spec.cluster(), spec.dataCentre()),
                    spec.labels().get(ProfileFiles.LABEL),
                    instance.record().files(),
                    instance.caller().rights().ofSecrets());
        }

        boolean mayReadAll() {
            return permissions.allowsAll(Verb.READ_SECRET, new Grant(environment, "*", "*", Set.of(Verb.READ_SECRET)));
        }
    }

    public DeniedSecretMonitor(Instances instances, SubscriptionService subscriptions, Keyspace keyspace) {
        this.instances = instances;
        this.subscriptions = subscriptions;
        this.keyspace = keyspace;
    }

    /** Returns the result of the last round. Thread-safe. */
    @Override
    public List<OpenProblem> find(long nowMillis) {
        return problems;
    }

    /** Checks new instances first, and then the others in turn. Blocks; calls must not overlap. */
    public void runRound() {
        Map<Readers, List<Subscribed>> groups = new LinkedHashMap<>();
        for (Subscribed each : instances.listKeyReaders())
            groups.computeIfAbsent(Readers.of(each), first -> new ArrayList<>()).add(each);
        groups.keySet().removeIf(Readers::mayReadAll);
        results.keySet().retainAll(groups.keySet());
        List<Readers> due = Stream.concat(
                        groups.keySet().stream().filter(each -> !results.containsKey(each)), results.keySet().stream())
                .limit(CHECKS_PER_ROUND)
                .toList();
        for (Readers each : due) {
            DeniedSecrets known = Objects.requireNonNullElse(results.remove(each), DeniedSecrets.NONE);
            results.put(each, check(Objects.requireNonNull(groups.get(each)).get(0), known));
        }

        Map<String, Denial> denials = new LinkedHashMap<>();
        groups.forEach((readers, members) -> {
            Map<String, List<String>> denied =
                    results.getOrDefault(readers, DeniedSecrets.NONE).grantsByKey();
            if (denied.isEmpty()) return;
            for (Subscribed each : members)
                for (String key : each.record().readKeys())
                    if (denied.containsKey(key))
                        denials.computeIfAbsent(Denial.subjectOf(each), first -> new Denial(each))
                                .add(each, key, denied.get(key));
        });
        problems = denials.values().stream().map(Denial::describe).toList();
    }

    private DeniedSecrets check(Subscribed instance, DeniedSecrets known) {
        try {
            if (isCurrent(instance.spec().environment(), known)) return known;
            return Futures.await(subscriptions.findDeniedSecrets(
                    instance.caller(),
                    instance.spec(),
                    Set.copyOf(instance.record().files())));
        } catch (AttuneException e) {
            // The node is busy, and a later round tries again.
            LOG.debug("event=secrets-not-checked", e);
            return known;
        }
    }

    private boolean isCurrent(String environment, DeniedSecrets known) {
        if (known.applications().isEmpty()) return false;
        List<KeyRange> files = known.applications().stream()
                .map(each -> FileKeys.pointers(environment, each))
                .toList();
        return Futures.await(
                        keyspace.readRevision(ReadLevel.STALE).thenCompose(now -> keyspace.lastChanges(files, now)))
                .stream()
                .allMatch(changed -> changed <= known.revision());
    }

    /** The instances of one application and token, with what they lack. */
    private static final class Denial {
        private final Subscribed first;
        private final Set<String> ids = new TreeSet<>();
        private final Set<String> keys = new TreeSet<>();
        private final Set<String> grants = new TreeSet<>();

        Denial(Subscribed first) {
            this.first = first;
        }

        static String subjectOf(Subscribed instance) {
            return instance.spec().environment() + "/" + instance.spec().application() + " "
                    + instance.caller().name();
        }

        void add(Subscribed instance, String key, List<String> missing) {
            ids.add(instance.spec().id());
            keys.add(key);
            grants.addAll(missing);
        }

        OpenProblem describe() {
            InstanceSpec spec = first.spec();
            return new OpenProblem(
                    ProblemScope.ofApplication(spec.environment(), spec.application()),
                    Finding.problem(
                            Finding.SECRET_DENIED,
                            subjectOf(first),
                            "Instances of " + spec.environment() + "/" + spec.application() + ", such as "
                                    + abbreviate(ids)
                                    + ", use secrets that their token "
                                    + first.caller().name() + " may not read: " + abbreviate(keys)
                                    + ". They may refuse writes, and fail to start.",
                            "Before they restart, give them a token that also has: " + String.join(", ", grants)));
        }

        private static String abbreviate(Collection<String> names) {
            return String.join(", ", names.stream().limit(NAMES_SHOWN).toList())
                    + (names.size() > NAMES_SHOWN ? ", …" : "");
        }
    }
}
