package dev.attune.spring.live;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.model.config.NearestKey;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Derives the status of each released key from an attempt. The worst finding counts. Not thread-safe. */
final class KeyStatusResolver {

    /** Keys that Spring Boot and the starter read before the application context exists. */
    private static final Pattern EARLY_KEYS = Pattern.compile("(attune|debug|trace"
            + "|logging\\.(level|group|config|file|pattern|charset|logback|log4j2|structured|threshold)"
            + "|spring\\.(main|profiles|config|application|output|banner))([.\\[].*)?");

    private static final String IN_USE = "back at the value in use";
    private static final String AT_STARTUP = "back at the startup value";
    private static final Finding READ_EARLY = new Finding("", Effect.RESTART_REQUIRED, "read at startup");
    private static final Finding LOOKED_UP = new Finding(
            "",
            Effect.UNKNOWN,
            "a bean" + KeyStatus.HAS_VALUE + "but code that read it from the Environment may have kept the old one");

    private final ConfigurableListableBeanFactory factory;
    private final SpringMetadata metadata;
    private final KeyReadLog reads;
    private final UntestedLogins logins;
    // The value that the application started with, for each key that may need a restart. Empty if the key was not set.
    private final Map<ConfigurationPropertyName, Optional<String>> valuesInUse = new HashMap<>();

    KeyStatusResolver(ConfigurableListableBeanFactory factory, KeyReadLog reads, SpringMetadata metadata) {
        this.metadata = metadata;
        this.factory = factory;
        this.reads = reads;
        this.logins = new UntestedLogins(factory);
    }

    static boolean isReadEarly(ConfigurationPropertyName key) {
        return EARLY_KEYS.matcher(key.toString()).matches();
    }

    /** @param queried tests whether a listener asked the event about a key */
    List<KeyStatus> resolve(ReleaseAttempt attempt, Predicate<String> queried) {
        return resolve(attempt, queried, valuesInUse).stream()
                .map(status -> addWarnings(attempt, status).toStatus())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private List<KeyStatus> resolve(
            ReleaseAttempt attempt, Predicate<String> queried, Map<ConfigurationPropertyName, Optional<String>> inUse) {
        KeyHints hints = createHints();
        PropertyDiff diff = attempt.diff();
        Map<ConfigurationPropertyName, Set<KeyReader>> readers = reads.findReaders(diff.changedNames());
        List<KeyStatus> statuses = new ArrayList<>();
        for (String key : diff.releasedKeys()) {
            // The value of a local file can change too, through a placeholder.
            Optional<KeyStatus> ignored = diff.explainShadowed(key)
                    .or(() -> diff.explainLocalOverride(key))
                    .or(() -> explainSpelling(attempt, key).filter(status -> !queried.test(key)));
            if (ignored.isPresent()) {
                statuses.add(ignored.get());
                continue;
            }
            if (!diff.changedKeys().contains(key)) {
                statuses.add(diff.explainUnchanged(key));
                continue;
            }
            ConfigurationPropertyName name = PropertyDiff.nameOf(key);
            boolean listened =
                    queried.test(key) || readers.getOrDefault(name, Set.of()).contains(KeyReader.LISTENER);
            Finding worst = logins.addNote(findWorst(attempt, name, listened), attempt, affectedNames(diff, name));
            Finding finding =
                    explainPending(attempt, key, worst, hints).orElseGet(() -> addHint(diff, key, worst, hints));
            statuses.add(trackRestart(diff, key, finding, inUse));
        }
        return statuses;
    }

    /** Returns the status of a key that only {@code @Value} or the {@code Environment} looks up, in another spelling. */
    private Optional<KeyStatus> explainSpelling(ReleaseAttempt attempt, String key) {
        ConfigurationPropertyName name = PropertyDiff.nameOf(key);
        return reads.findRequiredSpelling(key)
                .filter(spelling -> !attempt.isBound(name) && !isReadEarly(name))
                .filter(spelling -> attempt.diff().dependentsOf(name).isEmpty())
                .map(spelling -> new KeyStatus(key, Effect.NOT_READ, NearestKey.suggest(key, List.of(spelling))));
    }

    KeyHints createHints() {
        return new KeyHints(metadata, reads);
    }

    /** Returns the finding for an unread setting of a feature that the next start turns on. */
    private static Optional<Finding> explainPending(ReleaseAttempt attempt, String key, Finding worst, KeyHints hints) {
        if (worst.effect() != Effect.NOT_READ
                || !worst.detail().isEmpty()
                || attempt.diff().newValue(key).isEmpty()) return Optional.empty();
        List<PendingSwitch> switches = new ArrayList<>();
        boolean waits = false;
        for (ConfigurationPropertyName name : affectedNames(attempt.diff(), PropertyDiff.nameOf(key))) {
            List<PendingSwitch> near = attempt.remarks().findSwitches(name);
            switches.addAll(near);
            waits |= !near.isEmpty() && hints.mayBeSetting(name, near);
        }
        if (switches.isEmpty()) return Optional.empty();
        String hint = hints.suggestWithin(key, switches);
        return Optional.of(
                waits && hint.isEmpty()
                        ? new Finding(
                                "",
                                Effect.RESTART_REQUIRED,
                                "waits for the switch " + switches.get(0).key())
                        : new Finding("", Effect.NOT_READ, hint));
    }

    /** A key that was already set gets no hint: code that has not run yet may read it. */
    private static Finding addHint(PropertyDiff diff, String key, Finding finding, KeyHints hints) {
        // Early keys are recognized by their prefix, so they can be misspelled too.
        boolean doubtful =
                (finding.effect() == Effect.NOT_READ && finding.detail().isEmpty()) || finding.equals(READ_EARLY);
        if (!doubtful
                || diff.oldValue(key).isPresent()
                || !diff.dependentsOf(PropertyDiff.nameOf(key)).isEmpty()) return finding;
        String hint = hints.suggest(key);
        return hint.isEmpty() ? finding : new Finding("", Effect.NOT_READ, hint);
    }

    /** Returns what {@link #resolve} would report after an attempt that the steps have only forecast, and remembers nothing. */
    List<ChangeForecast.Entry> forecastChange(ReleaseAttempt attempt) {
        return resolve(attempt, key -> false, new HashMap<>(valuesInUse)).stream()
                .map(status -> markUnchecked(attempt, addWarnings(attempt, status)))
                .toList();
    }

    /** Replaces the effect of a key whose check was skipped. Its detail keeps what is known. */
    private static ChangeForecast.Entry markUnchecked(ReleaseAttempt attempt, ChangeForecast.Entry entry) {
        KeyStatus status = entry.toStatus();
        if (status.effect() == Effect.NOT_READ) return entry;
        String rest = entry.warning() != ChangeForecast.Warning.NONE
                ? "; " + status.detail()
                : status.effect() == Effect.RESTART_REQUIRED ? "; needs a restart" : "";
        return affectedNames(attempt.diff(), PropertyDiff.nameOf(status.key())).stream()
                .flatMap(name -> attempt.findSkippedCheck(name).stream())
                .findFirst()
                .map(reason -> new ChangeForecast.Entry(
                        new KeyStatus(status.key(), Effect.UNKNOWN, reason + rest), ChangeForecast.Warning.UNCHECKED))
                .orElse(entry);
    }

    private ChangeForecast.Entry addWarnings(ReleaseAttempt attempt, KeyStatus status) {
        return attempt.remarks().addTo(addWarning(attempt, status), attempt.diff());
    }

    private ChangeForecast.Entry addWarning(ReleaseAttempt attempt, KeyStatus status) {
        PropertyDiff diff = attempt.diff();
        String key = status.key();
        // The application has started without a key that is back at its startup value.
        if (diff.isRemoved(key)
                && !List.of(IN_USE, AT_STARTUP).contains(status.detail())
                && !attempt.remarks().isRemovedEntry(PropertyDiff.nameOf(key)))
            return ChangeForecast.Entry.of(status, true);
        // For example, the key belongs to another profile.
        if (!diff.changedKeys().contains(key) || diff.newValue(key).isEmpty())
            return new ChangeForecast.Entry(status, ChangeForecast.Warning.NONE);
        boolean read = status.effect() != Effect.NOT_READ;
        // A YAML section becomes an empty value when its last key is removed.
        if (!read && diff.newValue(key).orElse("").isEmpty() && createHints().isSection(key))
            return new ChangeForecast.Entry(new KeyStatus(key, Effect.NOT_READ), ChangeForecast.Warning.NONE);
        String deprecation =
                read && diff.oldValue(key).isPresent() ? "" : createHints().describeDeprecation(key);
        if (deprecation.isEmpty()) return ChangeForecast.Entry.of(status, false);
        return new ChangeForecast.Entry(
                new KeyStatus(key, status.effect(), deprecation),
                read ? ChangeForecast.Warning.DEPRECATED : ChangeForecast.Warning.NOT_READ);
    }

    /**
     * Returns the effect of each key in an attempt that the steps have only {@linkplain ReleaseStep#forecast forecast}.
     *
     * @param listened whether the application has code that may react to any key
     */
    Map<String, Effect> forecast(ReleaseAttempt attempt, boolean listened) {
        Map<String, Effect> effects = new HashMap<>();
        for (String key : attempt.diff().releasedKeys()) {
            Effect inEnvironment = explainSpelling(attempt, key)
                    .orElseGet(() -> attempt.diff().explainUnchanged(key))
                    .effect();
            if (inEnvironment == Effect.NOT_READ && listened) continue;
            effects.put(
                    key,
                    inEnvironment == Effect.LIVE
                            ? findWorst(attempt, PropertyDiff.nameOf(key), listened)
                                    .effect()
                            : inEnvironment);
        }
        return effects;
    }

    /** Returns the changed keys whose old value would stay in use, in an attempt that the steps have only forecast. */
    List<String> listKeysNeedingRestart(ReleaseAttempt attempt) {
        return attempt.diff().releasedKeys().stream()
                .filter(attempt.diff().changedKeys()::contains)
                .filter(key -> {
                    Finding worst = findWorst(attempt, PropertyDiff.nameOf(key), false);
                    return worst.effect() == Effect.RESTART_REQUIRED || worst.readOnce();
                })
                .sorted()
                .toList();
    }

    /** Returns the statuses of an attempt that was undone. The keys that caused the failure come first. */
    List<KeyStatus> resolveFailed(ReleaseAttempt attempt, String reason) {
        PropertyDiff diff = attempt.diff();
        List<KeyStatus> causes = new ArrayList<>();
        List<KeyStatus> others = new ArrayList<>();
        for (String key : diff.releasedKeys()) {
            if (attempt.failedKeys().isEmpty()
                    || affectedNames(diff, PropertyDiff.nameOf(key)).stream().anyMatch(attempt.failedKeys()::contains))
                causes.add(new KeyStatus(key, Effect.FAILED, reason));
            else others.add(new KeyStatus(key, Effect.FAILED, "undone with the rest of the release: " + reason));
        }
        causes.addAll(others);
        return causes;
    }

    private static KeyStatus trackRestart(
            PropertyDiff diff,
            String key,
            Finding finding,
            Map<ConfigurationPropertyName, Optional<String>> valuesInUse) {
        ConfigurationPropertyName name = PropertyDiff.nameOf(key);
        if (!finding.effect().mayNeedRestart()) {
            valuesInUse.remove(name);
        } else if (valuesInUse.computeIfAbsent(name, each -> diff.oldValue(key)).equals(diff.newValue(key))) {
            valuesInUse.remove(name);
            boolean certain = finding.effect() == Effect.RESTART_REQUIRED;
            return new KeyStatus(key, Effect.LIVE, certain ? IN_USE : AT_STARTUP);
        }
        return new KeyStatus(key, finding.effect(), finding.detail());
    }

    private static Set<ConfigurationPropertyName> affectedNames(PropertyDiff diff, ConfigurationPropertyName name) {
        Set<ConfigurationPropertyName> names = new LinkedHashSet<>(List.of(name));
        names.addAll(diff.dependentsOf(name));
        return names;
    }

    private Finding findWorst(ReleaseAttempt attempt, ConfigurationPropertyName released, boolean listened) {
        Set<ConfigurationPropertyName> names = affectedNames(attempt.diff(), released);
        List<Finding> all = new ArrayList<>();
        // Reading a key with a placeholder also looks up the key that the placeholder names.
        Set<KeyReader> explainedReaders = new HashSet<>();
        Set<String> explainedBeans = new HashSet<>();
        for (ConfigurationPropertyName name : names) {
            Finding adapter = attempt.adapterFinding(name);
            attempt.findings(name).forEach(each -> explainedBeans.add(each.bean()));
            if (adapter != null) explainedReaders.addAll(attempt.readers(name));
            all.addAll(adapter == null ? attempt.findings(name) : List.of(adapter));
        }
        boolean lookedUp = false;
        for (ConfigurationPropertyName name : names) {
            if (attempt.adapterFinding(name) != null) continue;
            for (KeyReader reader : attempt.readers(name))
                if (!explainedReaders.contains(reader) && !explainedBeans.contains(reader.bean()))
                    addForReader(all, reader);
            if (isReadEarly(name)) all.add(READ_EARLY);
            lookedUp |= attempt.readers(name).contains(KeyReader.RUNTIME);
        }
        if (lookedUp && !all.isEmpty() && !explainedReaders.contains(KeyReader.RUNTIME)) all.add(LOOKED_UP);
        return all.stream()
                .map(each -> listened && each.effect() == Effect.RESTART_REQUIRED && isSoft(each) ? listener() : each)
                .max(Comparator.comparingInt(KeyStatusResolver::rank))
                .map(worst -> addPartialEffect(worst, all))
                .orElseGet(() -> withoutFindings(attempt, names, listened));
    }

    /** Names a bean that uses the new value of a key which another bean has read only once. */
    private static Finding addPartialEffect(Finding worst, List<Finding> all) {
        if (worst.effect() != Effect.RESTART_REQUIRED || !worst.readOnce()) return worst;
        return all.stream()
                .filter(each -> each.detail().startsWith("@Value"))
                .map(Finding::bean)
                .filter(bean ->
                        all.stream().allMatch(each -> !each.bean().equals(bean) || each.effect() == Effect.LIVE))
                .findFirst()
                .map(bean -> new Finding(
                        worst.bean(),
                        worst.effect(),
                        worst.detail() + "; " + bean + " already uses the new value",
                        true))
                .orElse(worst);
    }

    /** An uncertain reader outranks a live one, because then the key is not known to be live everywhere. */
    private static int rank(Finding finding) {
        return finding.effect() == Effect.LIVE ? 0 : finding.effect().severity();
    }

    /** Returns whether a listener can make up for a finding, as it can for a value that a constructor received. */
    private static boolean isSoft(Finding finding) {
        return finding.readOnce();
    }

    private static Finding listener() {
        return new Finding("", Effect.UNKNOWN, "a listener read the new value");
    }

    private void addForReader(List<Finding> all, KeyReader reader) {
        if (reader.equals(KeyReader.EARLY)) all.add(READ_EARLY);
        else if (reader.equals(KeyReader.STARTUP))
            all.add(new Finding("", Effect.RESTART_REQUIRED, "read at startup, for example by a condition"));
        else if (reader.isBean() && factory.containsSingleton(reader.bean()))
            all.add(Finding.ofSingleRead("", reader.bean()));
        else if (reader.isBean())
            all.add(new Finding("", Effect.UNKNOWN, "only new instances of " + reader.bean() + " get it"));
    }

    private Finding withoutFindings(ReleaseAttempt attempt, Set<ConfigurationPropertyName> names, boolean listened) {
        if (listened) return listener();
        if (names.stream().anyMatch(name -> !attempt.readers(name).isEmpty()))
            return new Finding("", Effect.UNKNOWN, "read from the Environment; the next lookup gets the new value");
        if (reads.isFull()) return new Finding("", Effect.UNKNOWN, "the application reads too many keys to track");
        return attempt.remarks()
                .findFutureReader(names)
                .map(reader -> new Finding("", Effect.LIVE, reader))
                .orElse(new Finding("", Effect.NOT_READ, ""));
    }
}
