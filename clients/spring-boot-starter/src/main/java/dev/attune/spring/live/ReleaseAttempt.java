package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.bind.BindFailureFormatter;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The undo log and the findings of one attempt to apply a release. Internal to the starter. Not thread-safe. */
public final class ReleaseAttempt implements UndoLog {

    private static final Log LOG = LogFactory.getLog(ReleaseAttempt.class);

    private final PropertyDiff diff;
    private final KeyReadLog reads;
    private final Map<ConfigurationPropertyName, Set<KeyReader>> readers;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private final List<Runnable> afterUndo = new ArrayList<>();
    private final Map<ConfigurationPropertyName, List<Finding>> findings = new HashMap<>();
    private final Map<ConfigurationPropertyName, Finding> adapterFindings = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> skippedChecks = new HashMap<>();
    private final Set<ConfigurationPropertyName> boundKeys = new HashSet<>();
    private final Set<String> modifiedBeans = new HashSet<>();
    private final Map<String, Set<ConfigurationPropertyName>> recreatedBeans = new HashMap<>();
    private final Map<ConfigurationPropertyName, List<ValueHolder>> holders = new HashMap<>();
    private final KeyRemarks remarks = new KeyRemarks();
    private Set<ConfigurationPropertyName> failedKeys = Set.of();
    private String failedComponent = "";

    /** The effect of a key on one bean. */
    record Finding(String bean, Effect effect, String detail, boolean readOnce) {
        Finding(String bean, Effect effect, String detail) {
            this(bean, effect, detail, false);
        }

        /** Returns the finding for a value that {@code reader} received at its creation and cannot receive again. */
        static Finding ofSingleRead(String bean, String reader) {
            return new Finding(bean, Effect.RESTART_REQUIRED, "read once by bean " + reader, true);
        }

        Finding withNote(String note) {
            return new Finding(bean, effect, detail.isEmpty() ? note : detail + "; " + note, readOnce);
        }
    }

    ReleaseAttempt(PropertyDiff diff, KeyReadLog reads) {
        this.diff = diff;
        this.reads = reads;
        this.readers = reads.findReaders(diff.changedNames());
    }

    public PropertyDiff diff() {
        return diff;
    }

    KeyRemarks remarks() {
        return remarks;
    }

    @Override
    public void add(Runnable action) {
        undo.push(action);
    }

    @Override
    public void addAfterUndo(Runnable action) {
        afterUndo.add(action);
    }

    /** Runs {@code action}. If it throws, the failure is attributed to {@code component} and {@code keys}. */
    public void run(String component, Set<ConfigurationPropertyName> keys, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            failedComponent = component;
            failedKeys = keys;
            throw e;
        }
    }

    /** Returns the changed keys that a bean binds or has read while it was created. */
    public Set<ConfigurationPropertyName> keysOf(String bean) {
        Set<ConfigurationPropertyName> keys = new HashSet<>();
        findings.forEach((key, all) -> {
            if (all.stream().anyMatch(each -> each.bean().equals(bean))) keys.add(key);
        });
        readers.forEach((key, all) -> {
            if (all.stream().anyMatch(each -> each.bean().equals(bean))) keys.add(key);
        });
        return keys;
    }

    /** Returns the changed keys whose parent a bean has looked up, as binding a map or a list does. */
    public Set<ConfigurationPropertyName> findKeysBelowReadsOf(String bean) {
        Set<ConfigurationPropertyName> parents = new HashSet<>();
        for (ConfigurationPropertyName key : diff.changedNames())
            for (ConfigurationPropertyName each = key.getParent(); !each.isEmpty(); each = each.getParent())
                parents.add(each);

        Map<ConfigurationPropertyName, Set<KeyReader>> found = reads.findReaders(parents);
        found.values()
                .removeIf(all -> all.stream().noneMatch(each -> each.bean().equals(bean)));
        return diff.changedNames().stream()
                .filter(key -> PropertyDiff.listPath(key.getParent()).anyMatch(found::containsKey))
                .collect(Collectors.toSet());
    }

    /** Returns whether unidentified code has looked up a changed key after startup. */
    public boolean hasRuntimeReader() {
        return readers.values().stream().anyMatch(all -> all.contains(KeyReader.RUNTIME));
    }

    /** Returns whether this attempt has given any bean new values. */
    public boolean hasModifiedBeans() {
        return !modifiedBeans.isEmpty();
    }

    /** Records that a refresh-scoped bean is recreated because of {@code keys}. */
    public void markRecreated(String bean, Set<ConfigurationPropertyName> keys) {
        recreatedBeans.put(bean, keys);
    }

    Map<String, Set<ConfigurationPropertyName>> recreatedBeans() {
        return recreatedBeans;
    }

    /** Records where the value of a key is, so that {@link StartupReadAnalyzer} searches for its copies. */
    void addHolder(ConfigurationPropertyName key, ValueHolder holder) {
        holders.computeIfAbsent(key, each -> new ArrayList<>()).add(holder);
    }

    Map<ConfigurationPropertyName, List<ValueHolder>> holders() {
        return holders;
    }

    /** Returns whether this attempt has given a bean new values. */
    public boolean isModified(String bean) {
        return modifiedBeans.contains(bean);
    }

    /** Records that this attempt has given a bean new values. */
    public void markModified(String bean) {
        modifiedBeans.add(bean);
    }

    /** Replaces the findings for a bean: the new values of {@code keys} are in use. */
    public void reportLive(String bean, Set<ConfigurationPropertyName> keys, String detail) {
        findings.values().forEach(all -> all.removeIf(each -> each.bean().equals(bean)));
        report(keys, new Finding(bean, Effect.LIVE, detail));
    }

    void report(Set<ConfigurationPropertyName> keys, Finding finding) {
        keys.forEach(
                key -> findings.computeIfAbsent(key, each -> new ArrayList<>()).add(finding));
    }

    /** Records an adapter's finding. It takes precedence over what is known about the beans that read the key. */
    void reportForAdapter(ConfigurationPropertyName key, Finding finding) {
        adapterFindings.merge(
                key,
                finding,
                (one, other) -> other.effect().severity() > one.effect().severity() ? other : one);
    }

    /** Records that a dry run skips a check of a key. */
    public void reportUnchecked(ConfigurationPropertyName key, String reason) {
        skippedChecks.put(key, reason);
    }

    Optional<String> findSkippedCheck(ConfigurationPropertyName key) {
        return Optional.ofNullable(skippedChecks.get(key));
    }

    /** Records that a properties bean binds these keys, which it does in any spelling. */
    void markBound(Set<ConfigurationPropertyName> keys) {
        boundKeys.addAll(keys);
    }

    boolean isBound(ConfigurationPropertyName key) {
        return boundKeys.contains(key);
    }

    List<Finding> findings(ConfigurationPropertyName key) {
        return findings.getOrDefault(key, List.of());
    }

    @Nullable Finding adapterFinding(ConfigurationPropertyName key) {
        return adapterFindings.get(key);
    }

    Set<KeyReader> readers(ConfigurationPropertyName key) {
        return readers.getOrDefault(key, Set.of());
    }

    Set<ConfigurationPropertyName> failedKeys() {
        return failedKeys;
    }

    /** Runs all undo actions, also after one of them fails. Returns the description of the whole failure. */
    String rollBack(Throwable failure) {
        StringBuilder reason = new StringBuilder(failedComponent.isEmpty() ? "" : failedComponent + ": ")
                .append(BindFailureFormatter.describe(failure));
        List<Runnable> actions = new ArrayList<>(undo);
        actions.addAll(afterUndo);
        for (Runnable action : actions) {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                LOG.error("Could not restore the state from before a failed release", e);
                reason.append("; the undo failed too: ").append(BindFailureFormatter.describe(e));
            }
        }
        return reason.toString();
    }
}
