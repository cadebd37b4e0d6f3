package dev.attune.simulator.fleet;

import dev.attune.client.rollout.Participation;
import dev.attune.client.rollout.Participation.Act;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One process of an instance: the SDK's own {@link Participation}, and around it what the SDK does there with threads,
 * disks and a connection. A state is which release of each file is in force, 0 for a file that is gone.
 */
final class Participant {
    private final Participation<Map<Coordinate, Long>> core = new Participation<>(Map::equals);
    private final InstanceDisk disk;
    private final Program program;
    private final boolean stagesDurably;
    private Map<Coordinate, Long> inForce;
    private Map<Coordinate, Long> offered;
    private long revision;
    // Null until a restartable process has received its first update, and for any other process.
    private @Nullable Map<Coordinate, Long> startedWith;

    /** What is around the SDK: the program it is part of, its disk's time, its connection. */
    interface Program {
        boolean vetoes(Coordinate file, long release);

        boolean cannotApply(Coordinate file, long release);

        boolean cannotWrite();

        /** A state was put in force. */
        void putInForce(Map<Coordinate, Long> state);

        /** Does it on the disk's thread: after what was given before, and never when the process is gone. */
        void onDisk(Runnable what);

        void say(Answer answer);

        /** Stops the process, because a rollout restarts it. */
        void restart(long rollout);
    }

    Participant(InstanceDisk disk, Program program, boolean stagesDurably) {
        this.disk = disk;
        this.program = program;
        this.stagesDurably = stagesDurably;
        inForce = disk.snapshot();
        offered = inForce;
        revision = disk.revision();
        disk.staged().forEach((rollout, staged) -> core.restored(rollout, staged.step(), staged.state()));
    }

    Map<Coordinate, Long> inForce() {
        return inForce;
    }

    /** Starts a restartable process with the first update. It uses those releases until it ends. */
    void startWith(InstanceMessage.Update update) {
        startedWith = update.state();
        offered = update.state();
        revision = update.revision();
        core.starting();
        putInForce(offered);
    }

    @Nullable Map<Coordinate, Long> startedWith() {
        return startedWith;
    }

    /** Returns false if the directive must wait for the end of the start. */
    boolean abstainWhileStarting(Directive directive) {
        Optional<Answer> abstention = core.abstainWhileStarting(directive);
        abstention.ifPresent(program::say);
        return abstention.isPresent();
    }

    void ready() {
        core.ready().forEach(each -> directed(new InstanceMessage.Ask(each, Map.of())));
    }

    void update(InstanceMessage.Update update) {
        // From a server that is behind what this instance has seen (S1).
        if (update.revision() < revision) return;
        revision = update.revision();
        offered = update.state();
        if (!core.isDecided(inForce, offered) && vetoes(offered)) {
            core.vetoed("vetoed");
            return;
        }
        Map<Coordinate, Long> before = inForce;
        core.inForce(before.isEmpty() ? null : before, offered);
        if (!before.equals(offered)) putInForce(offered);
    }

    private boolean vetoes(Map<Coordinate, Long> state) {
        for (Map.Entry<Coordinate, Long> each : state.entrySet())
            if (!each.getValue().equals(inForce.get(each.getKey())) && program.vetoes(each.getKey(), each.getValue()))
                return true;
        return false;
    }

    private void putInForce(Map<Coordinate, Long> state) {
        boolean fails = false;
        for (Map.Entry<Coordinate, Long> each : state.entrySet())
            fails |= !each.getValue().equals(inForce.get(each.getKey()))
                    && program.cannotApply(each.getKey(), each.getValue());
        inForce = state;
        disk.write(state, revision);
        program.putInForce(state);
        core.applied(fails ? "cannot" : "");
    }

    /** Uses what is held without having been told to: only a broken SDK does. */
    void usePrepared() {
        if (!disk.staged().isEmpty())
            putInForce(disk.staged().values().iterator().next().state());
    }

    void directed(InstanceMessage.Ask ask) {
        TreeMap<Coordinate, Long> trial = new TreeMap<>(Coordinates.ORDER);
        trial.putAll(offered);
        trial.putAll(ask.candidate());
        core.recordRestartNeed(
                startedWith == null || startedWith.equals(inForce) ? RestartScope.NONE : RestartScope.CHANGED);
        boolean prepare = ask.directive().kind() == Directive.Kind.PREPARE;
        core.directed(ask.directive(), prepare ? trial : null).forEach(this::carryOut);
    }

    private void carryOut(Act<Map<Coordinate, Long>> act) {
        if (act instanceof Act.Ask<Map<Coordinate, Long>> ask) {
            String reason = vetoes(ask.trial()) ? "vetoed" : "";
            core.voted(ask.directive(), ask.trial(), reason).forEach(this::carryOut);
        } else if (act instanceof Act.Stage<Map<Coordinate, Long>> stage) {
            program.onDisk(() -> stage(stage.directive(), stage.trial()));
        } else if (act instanceof Act.Say<Map<Coordinate, Long>> say) {
            program.say(say.answer());
        } else if (act instanceof Act.Unstage<Map<Coordinate, Long>> unstage) {
            program.onDisk(() -> disk.unstage(unstage.rollout()));
        } else if (act instanceof Act.Restart<Map<Coordinate, Long>> restart) {
            program.restart(restart.rollout());
        }
    }

    private void stage(Directive directive, Map<Coordinate, Long> trial) {
        boolean written = !program.cannotWrite();
        if (written && stagesDurably) disk.stage(directive.rollout(), new InstanceDisk.Staged(directive.step(), trial));
        List<Act<Map<Coordinate, Long>>> acts = core.staged(directive, written ? "" : "cannot");
        acts.forEach(this::carryOut);
    }
}
