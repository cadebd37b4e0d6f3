package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One machine of the fleet: a process that comes and goes, its disk, its connection, and what it does wrong. */
final class Instance implements Participant.Program {
    /** The longest time from a pod's first update until it serves. */
    static final long POD_START_MAX = 800_000;

    // Longer than every timeout of a rollout.
    private static final long OUTAGE = 25_000_000;

    private final FleetState fleet;
    private final SeededRandom chance;
    private final int number;
    private final InstanceFault temper;
    private final InstanceDisk disk = new InstanceDisk();
    private InstanceRef ref;
    private int incarnation;
    private @Nullable Participant process;
    private @Nullable SimSession session;
    private boolean cutOff;
    private boolean returned;
    private int life;
    // The life whose start will fail.
    private int doomedLife;
    private int stopsSinceReady;
    private long diskBusyUntil;
    private PodImage image = PodImage.FIRST;
    private boolean changesId;
    private boolean deleted;
    private long startedAt;
    // The messages that wait for the end of a pod's start; null at any other time.
    private @Nullable List<InstanceMessage> held;
    // What a frozen process does when it wakes up; null while it runs.
    private @Nullable List<Runnable> suspended;
    private boolean freezesAtNextRelease;

    Instance(FleetState fleet, SeededRandom chance, int number, InstanceFault temper) {
        this.fleet = fleet;
        this.chance = chance;
        this.number = number;
        this.temper = temper;
        ref = new InstanceRef("orders", "i" + number);
    }

    InstanceRef ref() {
        return ref;
    }

    InstanceDisk disk() {
        return disk;
    }

    boolean isUp() {
        return process != null;
    }

    PodImage image() {
        return image;
    }

    boolean isServing() {
        return startedWith() != null && held == null;
    }

    /** Returns whether a pod began a start before this time, and will complete it. */
    boolean isStartingSince(long time) {
        return held != null && startedAt < time;
    }

    boolean isNewProcess() {
        return isRestartable() && startedWith() == null;
    }

    boolean isConnected() {
        SimSession open = session;
        return open != null && !open.isClosed();
    }

    /** What is in force; empty while the process is down. */
    Map<Coordinate, Long> inForce() {
        return process == null ? Map.of() : process.inForce();
    }

    /** Whether it refuses a release for good, so that it may keep another. */
    boolean refuses(Coordinate file, long release) {
        return vetoes(file, release) || (temper == InstanceFault.TURNING && drawn(file, release));
    }

    /** Whether what it says of itself may be untrue. */
    boolean mayLie() {
        return temper == InstanceFault.REPEATING || temper == InstanceFault.FORGETTING || temper == InstanceFault.STALE;
    }

    // ---- life

    void startPod(PodImage code, boolean newIds) {
        image = code;
        changesId = newIds;
        start();
    }

    /** Stops in an orderly way, and for good. */
    void delete() {
        deleted = true;
        stop();
    }

    void start() {
        if (process != null || deleted) return;
        life++;
        process = new Participant(disk, this, fleet.parts().stagesDurably());
        if (!disk.staged().isEmpty()) fleet.reach().mark(RolloutMarker.STAGED_SURVIVED_RESTART);
        reconnect();
    }

    void crash() {
        crashFor(chance.heavyTail(30_000, isPod() ? 300_000 : 3_000_000));
    }

    /** Kills a process that still runs with outdated values, as a failed liveness probe does. It may stay away for long. */
    void killIfBroken() {
        Map<Coordinate, Long> started = startedWith();
        if (started != null && failsStart(started)) {
            crashFor(100_000);
            return;
        }
        if (started == null || started.equals(inForce()) || chance.below(2) == 0) return;
        crashFor(chance.below(2) == 0 ? OUTAGE : 100_000);
    }

    /** Every other instance of an incident cannot even start until it gets the repair. */
    private boolean failsStart(Map<Coordinate, Long> state) {
        return image.failsStart(state)
                || (number % 2 == 0 && fleet.judge().repairs().lacksRepair(state));
    }

    /** A start that waits for a dead database takes a while to fail. It then reports that, and closes its client. */
    private void failStartLater(SimSession from) {
        doomedLife = life;
        int of = life;
        fleet.time().after(chance.between(100_000, 400_000), () -> {
            if (life != of) return;
            if (isPod()) fleet.judge().failedToStart(this);
            from.reportStartFailure();
            from.depart();
            crashFor(chance.between(30_000, 100_000));
        });
    }

    private void crashFor(long span) {
        if (process == null) return;
        process = null;
        held = null;
        int of = ++life;
        if (session != null) session.close();
        session = null;
        if (changesId || (!isRestartable() && chance.below(2) == 0)) {
            incarnation++;
            ref = new InstanceRef("orders", "i" + number + "-" + incarnation);
            fleet.reach().mark(RolloutMarker.CAME_BACK_AS_ANOTHER);
        }
        fleet.time().after(span, () -> {
            if (life == of) start();
        });
    }

    /** Stops for a deployment. Stopping one start after another is a crash loop, which a harmless world does not have. */
    void redeploy() {
        if (fleet.options().harmless() && isRestartable() && isConnected() && ++stopsSinceReady > 3) return;
        stop();
    }

    /** Stops in an orderly way, as in a deployment. It is then started again, or replaced. */
    private void stop() {
        fleet.trace().note(ref.id(), "stops", number, life);
        if (isConnected()) Objects.requireNonNull(session).depart();
        // Without a connection it cannot say that it stops, which is a crash.
        else if (fleet.options().harmless()) return;
        crash();
    }

    /** No connection can be made for a while. */
    void cutOff(long span) {
        if (cutOff) return;
        cutOff = true;
        if (!disk.staged().isEmpty()) fleet.reach().mark(RolloutMarker.CUT_OFF_PREPARED);
        if (session != null) session.close();
        fleet.time().after(span, () -> cutOff = false);
        int of = life;
        if (!fleet.parts().waitsForDecision())
            fleet.time().after(span / 2, () -> {
                if (life == of && process != null) process.usePrepared();
            });
    }

    /** Stops handling messages, and leaves its connection open. To a node, a stopped process and a hung listener look the same. */
    void freeze() {
        suspended = new ArrayList<>();
    }

    void freezeAtNextRelease() {
        freezesAtNextRelease = true;
    }

    boolean isFrozen() {
        return suspended != null;
    }

    /** Wakes up. A process that was stopped may give its connection up. */
    void thaw() {
        List<Runnable> due = suspended;
        if (due == null) return;
        suspended = null;
        if (session != null && chance.below(2) == 0) session.close();
        else due.forEach(Runnable::run);
    }

    /** Ends its troubles; what it cannot help doing it goes on with. */
    void heal() {
        cutOff = false;
        if (!fleet.options().incident()) start();
    }

    void closed(SimSession ended) {
        if (session != ended) return;
        session = null;
        if (process != null) reconnect();
    }

    private void reconnect() {
        int of = life;
        fleet.time().after(chance.between(1_000, 80_000), () -> {
            if (life != of || process == null || session != null) return;
            List<SimRolloutNode> nodes = fleet.reachable();
            session = cutOff || nodes.isEmpty() ? null : chance.one(nodes).connect(this);
            if (session == null) reconnect();
            else fleet.judge().connected(this);
            returned = session != null;
        });
    }

    // ---- what is received

    void received(SimSession from, InstanceMessage message) {
        Participant own = process;
        if (own == null || from != session) return;
        if (freezesAtNextRelease
                && message instanceof InstanceMessage.Update next
                && next.state().containsValue(2L)) {
            freezesAtNextRelease = false;
            freeze();
        }
        if (suspended != null) {
            suspended.add(() -> received(from, message));
            return;
        }
        if (doomedLife == life) {
            if (message instanceof InstanceMessage.Ask ask) own.abstainWhileStarting(ask.directive());
            return;
        }
        if (held != null) {
            if (!(message instanceof InstanceMessage.Ask ask && own.abstainWhileStarting(ask.directive())))
                held.add(message);
            return;
        }
        if (message instanceof InstanceMessage.Update update) {
            if (isRestartable() && own.startedWith() == null) {
                startWith(own, from, update);
                return;
            }
            boolean staged = !disk.staged().isEmpty();
            Map<Coordinate, Long> before = own.inForce();
            if (dies(RolloutMarker.DIED_WHILE_APPLYING, staged && !before.equals(update.state()))) return;
            own.update(update);
            if (image == PodImage.QUITTING && !PodImage.isDisputed(before) && PodImage.isDisputed(own.inForce()))
                quitSoon(from);
            if (returned && staged && !before.equals(own.inForce()))
                fleet.reach().mark(RolloutMarker.LATE_COMMIT_LEARNED);
            returned = false;
            return;
        }
        InstanceMessage.Ask ask = (InstanceMessage.Ask) message;
        Directive.Kind kind = ask.directive().kind();
        if (isRestartable() && own.startedWith() == null) return;
        if (dies(RolloutMarker.DIED_BEFORE_VOTE, kind == Directive.Kind.PREPARE)) return;
        if (hangsOn(ask.candidate())) return;
        if (kind == Directive.Kind.PREPARE && abstains()) say(Answer.abstain(ask.directive(), "it is starting"));
        else own.directed(ask);
    }

    /** Half of the invalid releases block the validation of every instance, as an address that never responds does. */
    private boolean hangsOn(Map<Coordinate, Long> candidate) {
        return candidate.entrySet().stream()
                .anyMatch(each ->
                        each.getValue() % 2 == 0 && fleet.judge().outcomes().isInvalid(each.getKey(), each.getValue()));
    }

    private boolean abstains() {
        return temper == InstanceFault.ABSTAINING && misbehaves();
    }

    private void quitSoon(SimSession from) {
        int of = life;
        fleet.time().after(chance.between(20_000, 100_000), () -> {
            if (life != of) return;
            from.exit();
            crash();
        });
    }

    private boolean isPod() {
        return fleet.options().climate().hasPods();
    }

    private boolean isRestartable() {
        return isPod() || fleet.options().incident() || (fleet.options().restarts() && number % 5 != 4);
    }

    /** Returns the releases that the running process has started with; null if that does not matter. */
    @Nullable Map<Coordinate, Long> startedWith() {
        return process == null ? null : process.startedWith();
    }

    /** An instance that cannot use a release finds that out only when it starts. It does not always report it. */
    private void startWith(Participant own, SimSession from, InstanceMessage.Update update) {
        if (update.revision() < disk.revision()) return;
        if (failsStart(update.state())) {
            failStartLater(from);
            return;
        }
        if (fleet.judge().repairs().killsStart(ref, update.state())) {
            crashFor(chance.between(300_000, 600_000));
            return;
        }
        if (temper == InstanceFault.TURNING
                && update.state().entrySet().stream().anyMatch(each -> drawn(each.getKey(), each.getValue()))) {
            if (chance.below(3) > 0) {
                fleet.reach().mark(RolloutMarker.START_FAILURE_REPORTED);
                fleet.judge().failedToStart(this);
                from.reportStartFailure();
            }
            crash();
            return;
        }
        own.startWith(update);
        fleet.judge().repairs().started(update.state());
        int of = life;
        List<InstanceMessage> waiting = new ArrayList<>();
        if (isPod()) held = waiting;
        startedAt = fleet.time().now();
        fleet.time().after(chance.between(10_000, isPod() ? POD_START_MAX : 150_000), () -> {
            if (life != of) return;
            stopsSinceReady = 0;
            held = null;
            waiting.forEach(each -> received(from, each));
            own.ready();
        });
    }

    @Override
    public void restart(long rollout) {
        fleet.judge().stopsFor(this, rollout);
        int of = life;
        boolean hangs = fleet.options().incident() && !fleet.isHealed() && chance.below(5) == 0;
        fleet.time().after(hangs ? OUTAGE : chance.between(1_000, 50_000), () -> {
            if (life != of) return;
            if (isConnected()) stop();
            else crash();
        });
    }

    @Override
    public void onDisk(Runnable what) {
        int of = life;
        diskBusyUntil = Math.max(diskBusyUntil, fleet.time().now() + chance.between(0, 8_000));
        fleet.time().after(diskBusyUntil - fleet.time().now(), () -> {
            if (life == of && process != null) what.run();
        });
    }

    @Override
    public void say(Answer answer) {
        boolean vote = answer.kind() == Answer.Kind.ACCEPTED || answer.kind() == Answer.Kind.REJECTED;
        if (dies(RolloutMarker.DIED_AFTER_VOTE, vote)) return;
        if (dies(RolloutMarker.DIED_WHILE_STAGING, answer.kind() == Answer.Kind.PREPARED)) return;
        SimSession open = session;
        if (open != null) reply(open, answer);
    }

    private void reply(SimSession to, Answer answer) {
        if (answer.kind() == Answer.Kind.APPLIED && abstains()) {
            Directive commit = new Directive(Directive.Kind.COMMIT, answer.rollout(), answer.step(), 1);
            say(to, Answer.abstain(commit, "it was broken before"));
        } else if (temper == InstanceFault.SILENT && misbehaves()) {
            fleet.reach().mark(RolloutMarker.SILENT);
        } else if (temper == InstanceFault.LATE && misbehaves()) {
            fleet.reach().mark(RolloutMarker.LATE_VOTER);
            fleet.time().after(chance.heavyTail(300_000, 3_000_000), () -> say(to, answer));
        } else if (temper == InstanceFault.REPEATING && misbehaves()) {
            say(to, answer);
            say(to, chance.below(2) == 0 ? answer : contrary(answer));
        } else if (temper == InstanceFault.STALE && misbehaves() && answer.step() > 1) {
            // Said of an earlier step, as one from before a change of the coordinator would be.
            say(to, new Answer(answer.kind(), answer.rollout(), answer.step() - 1, answer.reason()));
            fleet.time().after(chance.between(20_000, 400_000), () -> say(to, answer));
        } else {
            say(to, answer);
        }
        if (temper == InstanceFault.FORGETTING && answer.kind() == Answer.Kind.PREPARED && misbehaves()) forget();
    }

    private void forget() {
        fleet.time().after(chance.between(0, 50_000), () -> {
            fleet.reach().mark(RolloutMarker.STAGED_LOST);
            fleet.judge().lostDisk(this);
            disk.lose();
            crash();
        });
    }

    private Answer contrary(Answer answer) {
        boolean yes = answer.kind() != Answer.Kind.REJECTED && answer.kind() != Answer.Kind.FAILED;
        if (yes) fleet.reach().mark(RolloutMarker.VOTE_TAKEN_BACK);
        Answer.Kind other = switch (answer.kind()) {
            case ACCEPTED -> Answer.Kind.REJECTED;
            case REJECTED -> Answer.Kind.ACCEPTED;
            default -> Answer.Kind.FAILED;
        };
        return new Answer(other, answer.rollout(), answer.step(), yes ? "no after yes" : "");
    }

    private void say(SimSession to, Answer answer) {
        if (process == null || to.isClosed() || to != session) return;
        fleet.judge().said(this, answer);
        to.answer(answer);
    }

    private boolean misbehaves() {
        return chance.permille(fleet.options().misdeeds());
    }

    private boolean dies(RolloutMarker where, boolean applies) {
        if (!applies || temper != InstanceFault.DYING || fleet.isHealed() || !chance.permille(200)) return false;
        fleet.reach().mark(where);
        crash();
        return true;
    }

    // ---- what the program around the SDK does

    @Override
    public boolean vetoes(Coordinate file, long release) {
        return fleet.judge().outcomes().isInvalid(file, release)
                || image.rejects(Map.of(file, release))
                || (temper == InstanceFault.VETOING && drawn(file, release));
    }

    @Override
    public boolean cannotApply(Coordinate file, long release) {
        return !isRestartable() && temper == InstanceFault.TURNING && drawn(file, release);
    }

    @Override
    public boolean cannotWrite() {
        return temper == InstanceFault.FULL_DISK && misbehaves();
    }

    /** The same each time it is asked of one release; never of the first, which is in force everywhere. */
    private boolean drawn(Coordinate file, long release) {
        long bits = SeededRandom.mix(number * 31L + file.toString().hashCode() * 7L + release * 131L);
        return release > 1
                && Long.remainderUnsigned(bits, 1000) < fleet.options().misdeeds() / 2;
    }

    @Override
    public void putInForce(Map<Coordinate, Long> state) {
        fleet.trace().note(ref.id(), "puts in force", state.hashCode(), life);
        fleet.judge().putInForce(this, state);
    }
}
