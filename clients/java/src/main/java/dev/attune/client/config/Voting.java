package dev.attune.client.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** The validators and participants of one subscription, which are called sequentially. */
final class Voting {
    private static final System.Logger LOG = System.getLogger(Voting.class.getName());

    private final KeyUsage usage;
    private final CopyOnWriteArrayList<ConfigGuard> guards = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<ConfigGuard> dryRunGuards = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Taking> participants = new CopyOnWriteArrayList<>();

    /**
     * One registration of a participant. The same participant may be registered twice.
     *
     * @param since the active revision at registration. The participant is not notified of changes up to this revision
     */
    private record Taking(ConfigParticipant participant, AtomicLong since) {}

    Voting(KeyUsage usage) {
        this.usage = usage;
    }

    /** Returns a key that the application has read and that would become a secret which its token may not read. */
    Optional<String> findMaskedKey(ConfigSnapshot before, ConfigSnapshot after) {
        return after.maskedKeys().stream()
                .filter(key ->
                        before.keys().containsKey(key) && usage.readKeys().contains(key))
                .findFirst();
    }

    Config.Registration add(ConfigGuard guard) {
        guards.add(guard);
        return () -> guards.remove(guard);
    }

    /** Adds a validator, and its variant without side effects for dry runs. */
    Config.Registration add(ConfigGuard guard, ConfigGuard forDryRuns) {
        guards.add(guard);
        dryRunGuards.add(forDryRuns);
        return () -> {
            guards.remove(guard);
            dryRunGuards.remove(forDryRuns);
        };
    }

    /** @param inForce the active revision, whose notification may still be queued for the listener thread */
    Config.Registration add(ConfigParticipant participant, long inForce) {
        Taking one = new Taking(participant, new AtomicLong(inForce));
        participants.add(one);
        return () -> participants.remove(one);
    }

    /** Returns whether there is no validator and no participant. */
    boolean isEmpty() {
        return guards.isEmpty() && participants.isEmpty();
    }

    /** Starts a dry run with the validators that may see unapproved content. */
    DryRunCheck startDryRun(ConfigChange change) {
        return new DryRunCheck(
                this,
                usage,
                dryRunGuards,
                participants.stream().map(Taking::participant).toList(),
                change);
    }

    /** Returns the first reason against the change, with secrets masked; empty when all agree. */
    String ask(ConfigChange change) {
        List<ConfigGuard> all = new ArrayList<>(guards);
        for (Taking each : participants) all.add(each.participant()::prepare);
        return ask(change, all);
    }

    /** Like {@link #ask(ConfigChange)}, but calls only these validators. */
    String ask(ConfigChange change, List<ConfigGuard> validators) {
        Optional<String> masked = findMaskedKey(change.before(), change.after());
        if (masked.isPresent()) return change.after().describeMasked(masked.get());
        for (ConfigGuard each : validators) {
            String reason = reasonOf(() -> each.veto(change));
            if (!reason.isEmpty()) return change.maskValues(reason);
        }

        return "";
    }

    /** See {@link ConfigParticipant#findAbstention}. */
    Optional<String> findAbstention() {
        return participants.stream()
                .flatMap(each -> each.participant().findAbstention().stream())
                .findFirst();
    }

    /** See {@link ConfigParticipant#omitsFailedValues}. */
    boolean omitsFailedValues() {
        return participants.stream().anyMatch(each -> each.participant().omitsFailedValues());
    }

    private static String reasonOf(java.util.function.Supplier<Optional<String>> ask) {
        try {
            return ask.get().orElse("");
        } catch (Throwable e) {
            // A validator that throws anything rejects the change.
            LOG.log(System.Logger.Level.DEBUG, "a configuration guard failed", e);
            return describe(e);
        }
    }

    static String describe(Throwable e) {
        String message = e.getMessage();
        return message == null || message.isEmpty() ? e.getClass().getName() : message;
    }

    /**
     * Passes an active change to all participants, even if one of them throws.
     *
     * @param back whether it undoes a rollout
     * @param result receives the failures and the key statuses
     */
    void apply(ConfigChange change, boolean back, ApplyResult result) {
        for (Taking each : participants) {
            if (change.after().revision() <= each.since().get()) continue;
            ConfigParticipant participant = each.participant();
            attempt(result, () -> {
                if (back) participant.revert(change);
                else participant.apply(change);
            });
            attempt(result, () -> participant.keyStatuses(change).forEach(result::add));
        }
    }

    private static void attempt(ApplyResult result, Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.WARNING, "a configuration participant failed to apply a change", e);
            result.fail(e);
        }
    }

    /** Notifies the participants that a prepared change was aborted. */
    void abort(ConfigChange change) {
        for (Taking each : participants) {
            try {
                each.participant().abort(change);
            } catch (Throwable e) {
                LOG.log(System.Logger.Level.WARNING, "a configuration participant failed to abort a change", e);
            }
        }
    }

    /** Lets changes of any revision through. The revisions of a restored cluster may be lower than earlier ones. */
    void resetRevisions() {
        participants.forEach(each -> each.since().set(-1));
    }
}
