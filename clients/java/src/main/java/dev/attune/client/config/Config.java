package dev.attune.client.config;

import dev.attune.client.signal.Signals;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.MaskedSecrets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an application, updated in the background. Reads come from memory: they take no lock, do not use
 * the network, and work while the server is unreachable. An update can arrive between two reads, so read related values
 * from one {@link #snapshot()}. Thread-safe.
 *
 * <p>The typed getters throw {@link AttuneException} with {@code INVALID_ARGUMENT} when a value cannot be converted.
 * The code is {@code PERMISSION_DENIED} if the key or file has a secret that the token may not read.
 */
public final class Config implements AutoCloseable {
    private final ConfigFeed feed;
    private final Clock clock;
    private final StartHistory starts;
    private volatile @Nullable ReadValues values;

    Config(ConfigFeed feed, Clock clock, StartHistory starts) {
        this.feed = feed;
        this.clock = clock;
        this.starts = starts;
        // These are no config keys, so an instance that reads only flags reports no reads.
        if (feed.instance().readsFlags())
            List.of(FlagSources.FILE, FlagSources.SHARED_FILE)
                    .forEach(feed.reporter().usage()::recordFollowed);
    }

    /**
     * Returns the application's counters, timers and gauges. Guarded rollouts and tuning policies use these metrics.
     */
    public Signals signals() {
        return feed.signals();
    }

    /** Returns an immutable snapshot of the whole current configuration. */
    public ConfigSnapshot snapshot() {
        feed.reporter().usage().recordUntrackedAccess();
        return current();
    }

    /** Returns the active snapshot for readers that record each key they read. */
    ConfigSnapshot current() {
        return feed.current();
    }

    /**
     * Returns the effect of each key that the latest release of a file changed. The result also includes keys of
     * earlier releases that still need a restart, are overridden, or failed to apply.
     */
    public List<KeyStatus> keyStatuses() {
        return feed.reporter().keyStatuses();
    }

    /**
     * Tells the server what effect a change of each key would have, for example that the key needs a restart. Each call
     * replaces the previous declaration. If a key would take effect on no instance, the server refuses a tuning policy
     * for that key. This method is for frameworks. For keys that you read through the getters, the SDK infers the
     * effect.
     */
    public void declareKeyEffects(Map<String, KeyStatus.Effect> effects) {
        feed.reporter().declareEffects(effects);
    }

    /** Records that a handle, a bound record or a key listener uses these keys, and delivers every new value. */
    void markFollowed(Collection<String> keys) {
        markUsed(keys);
        keys.forEach(feed.reporter().usage()::recordFollowed);
    }

    /** Returns where the values come from: the server, the offline cache, or nowhere yet. */
    public ConfigSource source() {
        return current().source();
    }

    /** Returns the store revision of the active configuration. */
    public long revision() {
        return current().revision();
    }

    /** Returns the time since the active configuration was received from the server, or zero if there is none. */
    public Duration age() {
        ConfigSnapshot now = current();
        return now.source() == ConfigSource.NONE
                ? Duration.ZERO
                : Duration.ofMillis(Math.max(0, clock.millis() - now.receivedMillis()));
    }

    /**
     * Returns how long the configuration may have been out of date, or zero while the subscription is live. The time
     * counts from the last contact with a node, the end of the subscription, or the saving of the offline cache.
     */
    public Duration staleFor() {
        return Duration.ofNanos(feed.staleNanos());
    }

    /** Returns the most recently rejected update, or empty once all published values are in use again. */
    public Optional<RejectedUpdate> rejectedUpdate() {
        return Optional.ofNullable(feed.vetoed());
    }

    /**
     * Offers the latest update again if it was rejected, or applies it again if that failed. Returns immediately; the
     * validators, participants and listeners run on the listener thread.
     */
    public void retry() {
        feed.retry();
    }

    /**
     * Reports the status of a whole file outside a release, for example after a local edit. The key of the status is
     * the file name. The status lasts until the next release of that file, and does not replace a failure. The
     * status of a config key replaces the one that a release gave it.
     */
    public void reportFileStatus(KeyStatus status) {
        feed.reporter().recordFileStatus(status);
    }

    /** Reports keys whose values have not been in effect since the start. A key that has a status keeps it. */
    public void reportEarlierStatuses(List<KeyStatus> statuses) {
        feed.reporter().recordEarlier(current(), statuses);
    }

    /**
     * Lets rollouts restart this process. Call it once, when the application is ready to serve. The instance must be
     * {@linkplain dev.attune.model.config.InstanceSpec#restartable restartable}, and a supervisor must start the process again.
     *
     * @param minUptime how long the process must stay up from now until its restart counts as successful
     * @param shutdown stops taking traffic, shuts down gracefully and exits; called at most once, on a thread of its own
     */
    public void onRestart(Duration minUptime, Runnable shutdown) {
        feed.onRestart(minUptime, shutdown, null);
    }

    /** Like {@link #onRestart(Duration, Runnable)}, but after {@code minUptime} a restart must also pass {@code check}. */
    public void onRestart(Duration minUptime, Runnable shutdown, RestartCheck check) {
        feed.onRestart(minUptime, shutdown, check);
    }

    /** Returns, during validation, whether the change belongs to a rollout that restarts this instance if a key is not live. */
    public boolean isRestartPlanned() {
        return feed.isRestartPlanned();
    }

    /** Returns, during a dry run, whether a slow check should stop because a real change is waiting. The SDK then discards its result. */
    public boolean isDryRunCancelled() {
        return feed.isDryRunCancelled();
    }

    /**
     * Records in the offline cache that the application is starting with the current releases. If the process ends before
     * {@link #markStarted}, even by being killed, a later start without a node gets the releases of the last successful start.
     */
    public void markStarting() {
        starts.begin(current());
    }

    /** Records that the start which {@link #markStarting} announced has succeeded. */
    public void markStarted() {
        starts.finish();
    }

    /**
     * Reports the root cause of a failed start, with secret values masked. A rollout that gave this instance its release rolls back.
     * Blocks for at most three seconds, and returns whether the server has stored the report.
     */
    public boolean reportStartFailure(Throwable failure) {
        return feed.reportStartFailure(failure);
    }

    /** Returns the number of updates applied so far. */
    public long appliedCount() {
        return feed.applied();
    }

    /** Returns the number of updates rejected so far. */
    public long vetoedCount() {
        return feed.vetoes();
    }

    /**
     * Waits up to {@code timeout} for a response from the server.
     *
     * @return whether the active configuration came from the server
     */
    public boolean awaitServer(Duration timeout) throws InterruptedException {
        return feed.answered().await(timeout.toNanos(), TimeUnit.NANOSECONDS) && source() == ConfigSource.CENTRE;
    }

    /** Returns the error with which a node ended the subscription or refused the token. Empty again once a retry has succeeded. */
    public Optional<AttuneException> failure() {
        return Optional.ofNullable(feed.failure());
    }

    /** Returns the value of a key, or empty if the key is missing. */
    public Optional<String> get(String key) {
        return Optional.ofNullable(values().text(key));
    }

    /** Returns the value of a key, or {@code otherwise} if the key is missing. */
    public String getString(String key, String otherwise) {
        String value = values().text(key);
        return value == null ? otherwise : value;
    }

    /** Returns the value as an {@code int}, or {@code otherwise} if the key is missing. */
    public int getInt(String key, int otherwise) {
        return typed(key, otherwise, "a whole number", Integer::parseInt);
    }

    /** Returns the value as a {@code long}, or {@code otherwise} if the key is missing. */
    public long getLong(String key, long otherwise) {
        return typed(key, otherwise, "a whole number", Long::parseLong);
    }

    /** Returns the value as a {@code double}, or {@code otherwise} if the key is missing. */
    public double getDouble(String key, double otherwise) {
        return typed(key, otherwise, "a number", Double::parseDouble);
    }

    /**
     * Returns the value as a boolean, or {@code otherwise} if the key is missing. Accepts {@code true}, {@code yes},
     * {@code on} and {@code 1}, or {@code false}, {@code no}, {@code off} and {@code 0}.
     */
    public boolean getBoolean(String key, boolean otherwise) {
        return typed(key, otherwise, "true or false", ConfigValues::bool);
    }

    /**
     * Returns the value as a duration, or {@code otherwise} if the key is missing. Accepts {@code 250ms}, {@code 2s},
     * {@code 5m}, {@code 1h}, {@code 7d}, ISO-8601, or a number of milliseconds.
     */
    public Duration getDuration(String key, Duration otherwise) {
        return typed(key, otherwise, "a duration like 250ms, 2s or 5m", ConfigValues::duration);
    }

    /**
     * Returns the value as a number of bytes, or {@code otherwise} if the key is missing. Accepts {@code 512},
     * {@code 64KB} or {@code 10MiB}. All units are powers of 1024.
     */
    public long getSize(String key, long otherwise) {
        return typed(key, otherwise, "a size like 512, 64KB or 10MB", ConfigValues::size);
    }

    /**
     * Returns the value as an enum constant, or {@code otherwise} if the key is missing. The value is converted to
     * upper case, and dashes become underscores.
     */
    public <E extends Enum<E>> E getEnum(String key, Class<E> type, E otherwise) {
        return typed(
                key,
                otherwise,
                "one of " + List.of(type.getEnumConstants()),
                text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT).replace('-', '_')));
    }

    /**
     * Returns a comma-separated value as a list, or else the values of {@code key[0]}, {@code key[1]} and so on.
     * Returns an empty list if neither form exists.
     */
    public List<String> getList(String key) {
        ConfigSnapshot now = current();
        String value = text(now, key);
        if (value != null) return List.copyOf(ConfigValues.list(value));
        List<String> all = new ArrayList<>();
        for (String each = now.read(key + "[0]"); each != null; each = now.read(key + "[" + all.size() + "]"))
            all.add(each);
        return List.copyOf(all);
    }

    /**
     * Returns the value converted by a custom parser, or empty if the key is missing.
     *
     * @param expected a description of valid values, for the error message
     * @param parser throws {@link IllegalArgumentException} for a value that it cannot convert
     */
    public <T> Optional<T> get(String key, String expected, Function<String, T> parser) {
        return get(key).map(value -> ConfigValues.parse(key, value, expected, parser));
    }

    private <T> T typed(String key, T otherwise, String expected, Function<String, T> parser) {
        return values().parsed(key, otherwise, expected, parser);
    }

    private ReadValues values() {
        ConfigSnapshot now = current();
        ReadValues known = values;
        if (known != null && known.isOf(now)) return known;
        ReadValues fresh = new ReadValues(now, feed.reporter());
        values = fresh;
        return fresh;
    }

    /** Returns the value of a key in a snapshot, or null if it is missing. Marks the key as read. */
    @Nullable String text(ConfigSnapshot state, String key) {
        feed.reporter().wasRead(key);
        return state.read(key);
    }

    /**
     * Marks keys as used, so that {@code attune application unused} omits them. Call this method if you read keys without the
     * getters, for example from a snapshot.
     */
    public void markUsed(Collection<String> keys) {
        feed.reporter().wereRead(keys);
    }

    /**
     * Returns a handle that always reads the current value of one key.
     *
     * @param type String, a number type, Boolean, Duration, Instant, URI or an enum
     */
    public <T> Property<T> property(String key, Class<T> type) {
        markFollowed(List.of(key));
        return new Property<>(this, key, ValueType.of(type));
    }

    /**
     * Binds the keys below {@code prefix} to a record and keeps the record up to date. From then on, an update that
     * cannot be bound is rejected as a whole. Declare the result as {@link BoundRecord}.
     *
     * @param prefix the key prefix without a trailing dot; empty for all keys
     * @param type a record class. If its constructor throws, the update is rejected. {@link DefaultValue} sets defaults
     * @throws AttuneException with {@code INVALID_ARGUMENT} if the current values cannot be bound
     */
    public <T extends Record> BoundRecord<T> bind(String prefix, Class<T> type) {
        return new BoundRecord<>(this, prefix, type);
    }

    /** Registers a validator that runs before each update and can reject it. Close the result to remove it. */
    public Registration guard(ConfigGuard guard) {
        return feed.guard(guard);
    }

    /**
     * Registers a validator like {@link #guard}, and declares that it has no side effects: it opens no connection, runs no command and
     * keeps nothing. Only such a validator also votes on dry runs, whose content nobody has approved.
     */
    public Registration pureGuard(ConfigGuard guard) {
        return guard(guard, guard);
    }

    Registration guard(ConfigGuard guard, ConfigGuard forDryRuns) {
        return feed.guard(guard, forDryRuns);
    }

    /** Registers a participant that prepares and applies updates. Close the result to remove it. */
    public Registration participate(ConfigParticipant participant) {
        feed.reporter().usage().recordUntrackedAccess();
        return feed.participate(participant);
    }

    /**
     * Gives {@code reader} the current feature flags before it returns, and from then on lets it vote on each change of them and apply it.
     * Close the result to remove it. This method is for OpenFeature providers.
     *
     * @throws IllegalStateException unless the instance is {@linkplain dev.attune.model.config.InstanceSpec#readingFlags() reading flags}
     */
    public Registration readFlags(FlagReader reader) {
        if (!feed.instance().readsFlags())
            throw new IllegalStateException("instance: it reads no flags (expected: InstanceSpec.readingFlags())");
        FlagParticipant participant = new FlagParticipant(feed.instance(), reader);
        Registration registration = feed.participate(participant);
        try {
            participant.start(current());
        } catch (RuntimeException e) {
            registration.close();
            throw e;
        }
        return registration;
    }

    /**
     * Pauses updates until you close the result. Use this method to keep the configuration stable until all validators are
     * registered. Meanwhile the instance counts as starting, and abstains from votes.
     */
    public Registration hold() {
        return feed.hold();
    }

    /** Returns the file with this name, or empty if there is none. */
    public Optional<FileContent> file(String name) {
        FileContent file = snapshot().files().get(name);
        if (file != null) MaskedSecrets.requireNone(List.of(file));
        return Optional.ofNullable(file);
    }

    /**
     * Returns the content of a file as it was released. In a file with keys, such as YAML, secrets stay encrypted as
     * <code>{sealed:...}</code>. Read those secrets by key, or from {@link FileContent#keys()} of {@link #file}. A file
     * without keys, which includes a file that is secret as a whole, is returned in plaintext.
     */
    public Optional<Bytes> text(String name) {
        return file(name).map(FileContent::text);
    }

    /** Calls {@code listener} after each update from now on. Close the result to remove it. */
    public Registration onChange(ConfigListener listener) {
        feed.reporter().usage().recordUntrackedAccess();
        return feed.add(listener, null);
    }

    /** Calls {@code listener} when the value of one key changes. Close the result to remove it. */
    public Registration onChange(String key, KeyListener listener) {
        markFollowed(List.of(key));
        return feed.add(
                change -> {
                    Optional<String> before = change.oldValue(key);
                    Optional<String> after = change.newValue(key);
                    if (!before.equals(after)) listener.changed(before, after);
                },
                key);
    }

    /** Removes a listener, validator or participant when closed. A call in progress runs to completion. */
    @FunctionalInterface
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /** Called when the value of one key has changed. */
    @FunctionalInterface
    public interface KeyListener {
        /** Handles the change. The old value is empty for a new key, and the new value is empty for a removed key. */
        void changed(Optional<String> before, Optional<String> after);
    }

    /**
     * Waits until the change in progress is applied, reports a failure of it, and ends the subscription. No further change begins. Do not
     * call this method from a listener, validator or participant, because it would wait for itself.
     */
    public void finishAndClose() {
        feed.finishAndClose();
    }

    /** Ends the subscription. The last values stay readable. */
    @Override
    public void close() {
        feed.close();
    }
}
