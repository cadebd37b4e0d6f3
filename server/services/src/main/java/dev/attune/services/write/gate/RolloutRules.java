package dev.attune.services.write.gate;

import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.Part;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.checks.ServedFormat;
import dev.attune.services.files.imports.EffectiveChange;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.policies.GuardTexts;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.RolloutPolicy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rollout policy that a change must follow. A policy covers its keys in the changed file, and the values that the instances of
 * its application get for them. Thread-safe; blocks.
 */
public final class RolloutRules {
    private final Secrets secrets;
    private final PolicyFiles policies;
    // Null for an unknown author.
    private final @Nullable ReleaseMetadata metadata;

    public RolloutRules(Secrets secrets, PolicyFiles policies) {
        this(secrets, policies, null);
    }

    private RolloutRules(Secrets secrets, PolicyFiles policies, @Nullable ReleaseMetadata metadata) {
        this.secrets = secrets;
        this.policies = policies;
        this.metadata = metadata;
    }

    /** Returns rules that compare secrets by their plaintext if the author may read them. */
    RolloutRules forAuthor(ReleaseMetadata metadata) {
        return new RolloutRules(secrets, policies, metadata);
    }

    /** Returns the rollout policy that applies to a change of a file: the slowest of those that name a changed key. */
    Optional<PolicyRollout> find(Plan plan, FileSnapshot snapshot, Format format, @Nullable Bytes text) {
        Coordinate file = snapshot.file();
        // A policy file has no keys, and must stay deletable when the policies are too large to load.
        if (PolicyTexts.isPolicy(file)) return Optional.empty();
        // A file that ever had settings may have been public, so other applications may import it.
        Optional<String> application =
                snapshot.settingsRevision() == 0 ? Optional.of(file.application()) : Optional.empty();
        List<PolicyFiles.Found> found = policies.findAll(snapshot.view(), file.environment(), application);
        if (found.stream().noneMatch(each -> each.policy() instanceof RolloutPolicy)) return Optional.empty();
        Optional<Document> content = Optional.ofNullable(text).map(bytes -> parse(file, format, bytes));
        List<PolicyRollout> some = findByValues(plan, snapshot, content, found);
        Optional<PolicyRollout> one = findByContent(snapshot, content, found);
        return Stream.concat(some.stream(), one.stream()).max(byMinimumDuration());
    }

    /** An invalid content has no keys here; its validation refuses it. */
    private static Document parse(Coordinate file, Format format, Bytes content) {
        return Document.storedOrBinary(file.file(), format, content, NodeLimits.parsing());
    }

    private static Optional<Layer> bind(FileSnapshot snapshot, Optional<Document> content) {
        return content.map(next -> FileRequests.checked(
                () -> ReferenceBinder.layer(snapshot.file(), next, bindIfResolvable(snapshot, next))));
    }

    private static List<Layer> bindPending(Plan plan, FileName name) {
        List<Layer> layers = new ArrayList<>();
        for (Plan.PlannedEdit each : plan.files()) {
            Coordinate file = each.snapshot().file();
            if (file.application().equals(name.application())
                    && file.file().equals(name.file())
                    && !(each.resolved().edit() instanceof FileEdit.OfCanary))
                each.resolved()
                        .newContent()
                        .ifPresent(
                                content -> layers.add(ReferenceBinder.layer(file, content.parse(), each.bindings())));
        }
        return layers;
    }

    private static ReferenceResolver.Bindings bindIfResolvable(FileSnapshot snapshot, Document content) {
        try {
            return ReferenceBinder.bind(snapshot, content, PendingFiles.NONE).bindings();
        } catch (AttuneException unresolved) {
            return ReferenceResolver.Bindings.NONE;
        }
    }

    private boolean mayReadSecrets() {
        return metadata != null && metadata.mayReadSecrets();
    }

    /** Selects the encrypted values that the author may compare. Those of other files need the permission for the whole application. */
    private Predicate<String> selectReadable(FileSnapshot snapshot, Optional<Document> content) {
        if (metadata == null || !metadata.mayReadSecrets()) return any -> false;
        if (metadata.mayReadAllSecrets(snapshot.file())) return any -> true;
        Set<String> own = new HashSet<>(Secrets.tokens(TextFile.shown(snapshot.readCurrentContent())));
        content.ifPresent(next -> own.addAll(Secrets.tokens(next.text())));
        return own::contains;
    }

    /** Compares the values that instances get, one application at a time. */
    private List<PolicyRollout> findByValues(
            Plan plan, FileSnapshot snapshot, Optional<Document> content, List<PolicyFiles.Found> found) {
        Optional<Layer> next = bind(snapshot, content);
        List<PolicyRollout> required = new ArrayList<>();

        List<String> applications = found.stream()
                .filter(each -> each.policy() instanceof RolloutPolicy)
                .map(each -> each.file().application())
                .distinct()
                .toList();
        Predicate<String> readable = selectReadable(snapshot, content);
        for (String application : applications) {
            EffectiveChange change = new EffectiveChange(
                    value -> secrets.toComparable(snapshot.file(), value, readable), snapshot, next);
            change.load(application, name -> bindPending(plan, name));
            boolean imported = change.loadsChangedFile()
                    && !application.equals(snapshot.file().application());
            // A layer has no keys for profiles.
            Set<String> profileKeys =
                    imported ? compare(snapshot.file(), readCurrent(snapshot), content, true) : Set.of();
            Set<String> clusters = new TreeSet<>(Set.of(snapshot.file().cluster()));
            if (clusters.contains(Coordinate.DEFAULT_CLUSTER)) clusters.addAll(change.clusters());
            for (String cluster : clusters) {
                List<Policy> active = selectPolicies(found, application, cluster);
                List<String> patterns = active.stream()
                        .flatMap(each -> each instanceof RolloutPolicy policy ? policy.keys().stream() : Stream.empty())
                        .toList();
                NavigableSet<String> keys = new TreeSet<>(profileKeys);
                keys.addAll(change.findChangedKeys(application, cluster, new KeyPatterns(patterns)::covers));
                selectSlowest(active, keys).ifPresent(required::add);
            }
        }
        return required;
    }

    /** Compares the file's own keys, including those for Spring profiles, which only clients resolve. */
    private Optional<PolicyRollout> findByContent(
            FileSnapshot snapshot, Optional<Document> content, List<PolicyFiles.Found> found) {
        Coordinate file = snapshot.file();
        List<Policy> active = selectPolicies(found, file.application(), file.cluster());
        Optional<Document> old = readCurrent(snapshot);
        Optional<PolicyRollout> own = selectSlowest(active, findChangedKeys(snapshot, old, content));
        if (old.isPresent() == content.isPresent()) return own;
        List<PolicyRollout> others = findByHiddenFiles(snapshot, content.or(() -> old), found);
        return Stream.concat(own.stream(), others.stream()).max(byMinimumDuration());
    }

    /** Compares a new or deleted file with each file that it hides, one at a time. */
    private List<PolicyRollout> findByHiddenFiles(
            FileSnapshot snapshot, Optional<Document> content, List<PolicyFiles.Found> found) {
        List<PolicyRollout> required = new ArrayList<>();
        for (Coordinate file : ShadowedFiles.find(snapshot)) {
            NavigableSet<String> changed = findChangedKeys(snapshot, readCurrent(snapshot.readOther(file)), content);
            selectSlowest(selectPolicies(found, file.application(), file.cluster()), changed)
                    .ifPresent(required::add);
        }
        return required;
    }

    private NavigableSet<String> findChangedKeys(
            FileSnapshot snapshot, Optional<Document> old, Optional<Document> content) {
        Coordinate file = snapshot.file();
        // A new or deleted overlay changes only the values that differ from the default.
        NavigableSet<String> changed = compare(file, old, content, old.isEmpty() || content.isEmpty());
        Optional<Format> before = ServedFormat.findStored(snapshot)
                .filter(each -> snapshot.settings().format().isEmpty());
        Optional<Format> after = ServedFormat.find(snapshot);
        if (after.isPresent()
                || before.filter(each -> each != snapshot.format()).isPresent())
            changed.addAll(compare(file, reparse(file, old, before), reparse(file, content, after), false));
        return changed;
    }

    private static Optional<Document> reparse(Coordinate file, Optional<Document> content, Optional<Format> format) {
        return format.isEmpty() ? content : content.map(each -> parse(file, format.get(), each.bytes()));
    }

    private Optional<Document> readCurrent(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        long current = snapshot.current();
        if (current == 0) return Optional.empty();
        StoredRelease stored = snapshot.readRelease(current);
        return Optional.of(
                parse(file, stored.formatOf(file.file()), stored.release().text()));
    }

    private NavigableSet<String> compare(
            Coordinate file, Optional<Document> old, Optional<Document> content, boolean profilesOnly) {
        Map<ProfileKey, String> before = listValues(file, old, profilesOnly);
        Map<ProfileKey, String> after = listValues(file, content, profilesOnly);
        NavigableSet<String> changed = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(ProfileKey::key)
                .collect(Collectors.toCollection(TreeSet::new));
        // Shared rules can refer to each other, so a change of one counts for every flag that refers to any.
        if (file.file().equals(FlagFileValidator.FILE) && changed.stream().anyMatch(key -> key.contains("$evaluators")))
            after.keySet().stream()
                    .map(ProfileKey::key)
                    .filter(key -> key.contains("$ref"))
                    .forEach(changed::add);
        return changed;
    }

    private record ProfileKey(String profiles, String key) {}

    private Map<ProfileKey, String> listValues(Coordinate file, Optional<Document> content, boolean profilesOnly) {
        Map<ProfileKey, String> values = new HashMap<>();
        content.filter(each -> each.keys() == null)
                .ifPresent(whole -> values.put(
                        new ProfileKey("", KeyPatterns.WHOLE_FILE),
                        whole.text().isEmpty()
                                ? Digests.sha256(whole.bytes())
                                : secrets.toComparable(file, whole.text(), any -> mayReadSecrets())));
        for (Part part : content.map(Document::documents).orElse(List.of())) {
            if (profilesOnly && part.isForAll()) continue;
            String profiles = String.valueOf(part.profiles());
            part.keys()
                    .forEach((key, value) -> values.put(
                            new ProfileKey(profiles, key), secrets.toComparable(file, value, any -> mayReadSecrets())));
        }
        return values;
    }

    /** The policies of the default overlay apply in every overlay. */
    private static List<Policy> selectPolicies(List<PolicyFiles.Found> found, String application, String cluster) {
        return found.stream()
                .filter(each -> each.file().application().equals(application)
                        && Lookup.order(cluster, "").contains(each.file().cluster()))
                .map(PolicyFiles.Found::policy)
                .toList();
    }

    private static Optional<PolicyRollout> selectSlowest(List<Policy> all, NavigableSet<String> changed) {
        return all.stream()
                .filter(RolloutPolicy.class::isInstance)
                .map(RolloutPolicy.class::cast)
                .flatMap(policy -> changed.stream()
                        .filter(new KeyPatterns(policy.keys())::covers)
                        .findFirst()
                        .map(key -> rollout(policy, key, all))
                        .stream())
                .max(byMinimumDuration());
    }

    /** Orders rollouts by the total minimum duration of their stages. */
    static Comparator<PolicyRollout> byMinimumDuration() {
        return Comparator.comparingLong((PolicyRollout each) -> each.strategy().stages().stream()
                        .mapToLong(stage -> stage.minimumMillis())
                        .sum())
                .thenComparing(PolicyRollout::policy);
    }

    private static PolicyRollout rollout(RolloutPolicy policy, String key, List<Policy> all) {
        Optional<String> borrowed = all.stream()
                .filter(TuningPolicy.class::isInstance)
                .map(TuningPolicy.class::cast)
                .filter(each -> each.metadata().name().equals(policy.guardsFrom()))
                .findFirst()
                .map(each -> GuardTexts.of(each.guards()));
        String guards = borrowed.orElseGet(() -> GuardTexts.of(policy.guards()));
        return new PolicyRollout(
                policy.metadata().app(),
                policy.metadata().name(),
                key,
                PolicyRollout.strategy(policy, !guards.isEmpty()),
                guards,
                policy.restart(),
                borrowed.isPresent() ? "" : policy.guardsFrom());
    }
}
