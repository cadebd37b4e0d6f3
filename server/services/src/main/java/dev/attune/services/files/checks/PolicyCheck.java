package dev.attune.services.files.checks;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.SpellChecker;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.KeyEffectCheck;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicySizeLimit;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.control.ValueRange;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.RolloutPolicy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates policies before they are saved: their keys must exist, the file's schema must accept the values that they
 * may set, and no other automatic policy may own the same key. Thread-safe; blocks.
 */
final class PolicyCheck {
    private final KeyspaceClient store;
    private final PolicyTexts texts;
    private final InstanceReader instances;
    private final PolicyFiles files;
    private final Schemas schemas;

    PolicyCheck(KeyspaceClient store, PolicyTexts texts, PolicyFiles files, InstanceReader instances, Schemas schemas) {
        this.store = store;
        this.texts = texts;
        this.instances = instances;
        this.files = files;
        this.schemas = schemas;
    }

    /** Fails with {@code INVALID_ARGUMENT} and a message that names the policy and the field. */
    void check(FileSnapshot snapshot, String text, PendingFiles pending) {
        Map<Coordinate, Bytes> contents = new HashMap<>(pending.contents());
        contents.put(snapshot.file(), Bytes.utf8(text));
        // A stored file may break rules for new ones, which must not stop a deployment that leaves it as it is.
        boolean stored = snapshot.current() > 0 && snapshot.readCurrentContent().equals(Bytes.utf8(text));
        List<Policy> policies = Futures.await(PolicyTexts.compile(
                text.length(),
                () -> stored ? texts.readStored(snapshot.file(), text) : texts.read(snapshot.file(), text)));
        for (Policy each : policies)
            if (!stored && each instanceof TuningPolicy tuning && tuning.lacksDirection())
                throw invalid(each, TuningPolicy.NO_DIRECTION);
        PolicySizeLimit.requireRoom(store, contents);

        check(snapshot, policies, pending);
    }

    private void check(FileSnapshot snapshot, List<Policy> policies, PendingFiles pending) {
        Coordinate file = snapshot.file();
        List<PolicyFiles.Found> found = files.findInOverlayOf(snapshot.view(), file);
        List<PolicyFiles.Found> others = Stream.concat(
                        found.stream().filter(each -> !pending.contents().containsKey(each.file())),
                        listPending(file, pending).stream())
                .filter(each -> !each.file().equals(file))
                .toList();
        requireNoConflicts(file, policies, others);

        for (Policy each : policies)
            if (each instanceof TuningPolicy tuning) checkKeys(snapshot, tuning, pending, isActing(tuning, found));
    }

    /** A deployment of a running policy must not fail because restarted instances have not read its keys yet. */
    private static boolean isActing(TuningPolicy policy, List<PolicyFiles.Found> released) {
        return released.stream()
                .anyMatch(each -> each.policy() instanceof TuningPolicy running
                        && running.mode() == policy.mode()
                        && running.keys().equals(policy.keys())
                        && running.action().file().equals(policy.action().file()));
    }

    /** Returns the policies that are released together with this file, in its overlay. */
    private List<PolicyFiles.Found> listPending(Coordinate file, PendingFiles pending) {
        List<PolicyFiles.Found> found = new ArrayList<>();
        pending.contents().forEach((other, text) -> {
            if (!other.application().equals(file.application())
                    || !other.cluster().equals(file.cluster())
                    || other.equals(file)
                    || !PolicyTexts.isPolicy(other)
                    || text.isEmpty()) return;
            try {
                texts.readStored(other, Documents.decode(text))
                        .forEach(each -> found.add(new PolicyFiles.Found(other, each)));
            } catch (AttuneException e) {
                // The check of that file reports it.
                return;
            }
        });
        return found;
    }

    private static void requireNoConflicts(Coordinate file, List<Policy> policies, List<PolicyFiles.Found> others) {
        List<PolicyFiles.Found> all = new ArrayList<>(others);
        policies.forEach(each -> all.add(new PolicyFiles.Found(file, each)));
        for (Policy each : policies) {
            String name = each.metadata().name();
            for (PolicyFiles.Found other : others)
                if (other.policy().metadata().name().equals(name))
                    throw invalid(each, "metadata.name: in " + other.file().file() + " too (expected: another name)");
            if (each instanceof TuningPolicy tuning) requireOwner(tuning, all);
            if (each instanceof RolloutPolicy rollout
                    && !rollout.guardsFrom().isEmpty()
                    && all.stream()
                            .noneMatch(other -> other.policy() instanceof TuningPolicy earlier
                                    && earlier.metadata().name().equals(rollout.guardsFrom())))
                throw invalid(
                        each,
                        "guardsFrom: " + rollout.guardsFrom() + " (expected: a TuningPolicy of this application and"
                                + " cluster)");
        }
    }

    private static void requireOwner(TuningPolicy policy, List<PolicyFiles.Found> all) {
        if (policy.mode() != Mode.AUTO) return;
        for (PolicyFiles.Found other : all) {
            boolean self =
                    other.policy().metadata().name().equals(policy.metadata().name());
            if (self || !(other.policy() instanceof TuningPolicy rival) || rival.mode() != Mode.AUTO) continue;
            Action own = policy.action();
            boolean apart = !own.file().equals(rival.action().file())
                    || own.priority() != rival.action().priority();
            if (apart) continue;
            for (String key : policy.keys())
                if (rival.keys().contains(key))
                    throw invalid(
                            policy,
                            "key: " + key + " is changed by policy "
                                    + rival.metadata().name() + " of "
                                    + other.file().file()
                                    + " too (expected: one policy in mode auto for a key, or another priority)");
        }
    }

    private void checkKeys(FileSnapshot snapshot, TuningPolicy policy, PendingFiles pending, boolean acting) {
        Coordinate file = snapshot.file();
        Coordinate target = new Coordinate(
                file.environment(),
                file.application(),
                file.cluster(),
                policy.action().file());
        Bytes next = pending.contents().get(target);
        FileSnapshot at = snapshot.readOther(target);
        if (next == null && at.pointer().filter(each -> !each.isDeleted()).isEmpty())
            throw invalid(policy, "file: there is no " + target + " (expected: release the file with the keys first)");
        checkValues(at, policy, (next == null ? at.readCurrentContent() : next), pending);
        if (!acting)
            KeyEffectCheck.check(instances, target, policy, snapshot.view().level());
    }

    private void checkValues(FileSnapshot target, TuningPolicy policy, Bytes text, PendingFiles pending) {
        if (target.format() != Format.of(target.file().file()))
            throw invalid(
                    policy,
                    "file: " + target.file().file()
                            + " has a declared format (expected: a file whose suffix selects its format)");
        Map<String, String> keys = Document.stored(target.file().file(), text, NodeLimits.parsing())
                .keys();
        if (keys == null)
            throw invalid(policy, "file: " + target.file().file() + " has no keys (expected: not plain text)");
        boolean hasSchema = !target.settings().schema().isEmpty();

        for (int i = 0; i < policy.keys().size(); i++) {
            String key = policy.keys().get(i);
            requireKey(policy, key, keys, hasSchema);
            if (!hasSchema) continue;
            for (Setting each : listSettableValues(policy, i))
                requireMatchesSchema(target, policy, text, new WantedValue(key, each), pending);
        }
    }

    /** Requires that the key is in the file, unless the file has a schema. A key with a range must be a number. */
    private static void requireKey(TuningPolicy policy, String key, Map<String, String> keys, boolean hasSchema) {
        String value = keys.get(key);
        if (value == null && !hasSchema)
            throw invalid(
                    policy,
                    "key: " + key + " is not in " + policy.action().file() + " (expected: a key of that file)"
                            + SpellChecker.describeNearest(
                                    key,
                                    keys.keySet().stream()
                                            .filter(each -> Math.abs(each.length() - key.length()) < 8)
                                            .sorted()
                                            .toList()));
        if (value != null
                && !policy.action().ranges().isEmpty()
                && !Setting.of(value).isNumber())
            throw invalid(policy, "key: " + key + " is \"" + value + "\" (expected: a number, as it has a range)");
    }

    private record WantedValue(String key, Setting value) {}

    /** Returns the values to validate: the ends of the policy's range, and the values of its threshold steps. */
    private static List<Setting> listSettableValues(TuningPolicy policy, int index) {
        List<Setting> values = new ArrayList<>();
        if (index < policy.action().ranges().size()) {
            ValueRange range = policy.action().ranges().get(index);
            values.add(Setting.of(range.min()));
            values.add(Setting.of(range.max()));
        }
        if (policy.method() instanceof Method.ByThreshold threshold) {
            for (ThresholdController.Step step : threshold.controller().steps())
                if (!step.set().text().isEmpty()) values.add(step.set());
            Optional.ofNullable(threshold.controller().back())
                    .map(ThresholdController.Return::to)
                    .filter(to -> to != null && !to.text().isEmpty())
                    .ifPresent(values::add);
        }
        return values;
    }

    private void requireMatchesSchema(
            FileSnapshot target, TuningPolicy policy, Bytes text, WantedValue wantedValue, PendingFiles pending) {
        String name = target.file().file();
        try {
            schemas.check(
                    target,
                    Document.read(
                            name,
                            Format.of(name),
                            KeyEdits.set(name, text, wantedValue.key, wantedValue.value.text(), NodeLimits.parsing()),
                            NodeLimits.parsing()),
                    pending);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            throw invalid(
                    policy,
                    "key: " + wantedValue.key + ": may become " + wantedValue.value.text()
                            + ", which does not match the schema of " + name + ": " + e.getMessage());
        }
    }

    private static AttuneException invalid(Policy policy, String message) {
        return new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "policy " + policy.metadata().name() + ": " + message);
    }
}
