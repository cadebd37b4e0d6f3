package dev.attune.rollout.record;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.RestartScope;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Encodes and decodes the stored records of a rollout. Wire-stable. Malformed input throws a {@link MalformedException}
 * before memory is allocated for a size that it declares.
 */
public final class RolloutRecordCodec {
    private static final int FORM = 1;
    /** The format of a record whose plan names a change. */
    private static final int FORM_OF_CHANGE = 2;

    // The format of a record with its own restart plan, and of the progress of a restarted instance.
    private static final int FORM_OF_RESTARTS = 3;

    // The format of the progress of a dropped instance.
    private static final int FORM_OF_DEPARTURE = 4;
    // The format of the progress of an instance with its own placement.
    private static final int FORM_OF_PLACEMENT = 5;
    // The format of the progress of an instance whose starts were counted.
    private static final int FORM_OF_STARTS = 6;

    private static final int ATOMIC = 1;
    private static final int PROGRESSIVE = 2;
    private static final int IMMEDIATE = 3;
    private static final int PROGRESSIVE_OR_BACK = 4;
    private static final int CHECKED = 5;
    private static final int CHECKED_AND_PUBLISHED = 6;
    private static final int PUBLISHED_WITH_VOTERS = 7;
    private static final int PROGRESSIVE_OF_WRITE = 8;
    private static final int CHECKED_BY_MAJORITY = 9;

    private RolloutRecordCodec() {}

    public static Bytes encode(RolloutRecord record) {
        String change = record.plan().change();
        RestartPlan restarts = record.plan().restarts();
        int form = change.isEmpty() ? FORM : FORM_OF_CHANGE;
        if (!restarts.equals(RestartPlan.DEFAULT)) form = FORM_OF_RESTARTS;
        Encoder out = new Encoder(256).byteValue(form).varint(record.number());
        write(out, record.plan());
        if (form >= FORM_OF_CHANGE) out.text(change);
        if (form >= FORM_OF_RESTARTS)
            out.varint(restarts.scope().ordinal()).varint(restarts.batch()).varint(restarts.timeoutMillis());
        Position at = record.at();
        out.varint(at.phase().ordinal())
                .varint(at.step())
                .varint(at.stage() + 1)
                .varint(at.bound() + 1);
        out.bool(record.paused()).text(record.reason()).varint(record.targets());
        RolloutTimestamps times = record.times();
        return out.varint(times.createdMillis()).varint(times.phaseMillis()).toBytes();
    }

    public static RolloutRecord decodeRecord(Bytes stored) {
        return decodeFully(stored, FORM_OF_RESTARTS, (form, in) -> {
            long number = in.varint();
            RolloutPlan plan = readPlan(in, form);
            Phase phase = in.enumValue(Phase.values());
            long step = in.varint();
            int stage = in.varint(Integer.MAX_VALUE) - 1;
            Position at = new Position(phase, step, stage, in.varint() - 1);
            boolean paused = in.bool();
            String reason = in.text();
            int targets = in.varint(Integer.MAX_VALUE);
            return new RolloutRecord(
                    number, plan, at, paused, reason, targets, new RolloutTimestamps(in.varint(), in.varint()));
        });
    }

    public static Bytes encode(InstanceProgress progress) {
        TargetPlacement placement = progress.placement();
        int form = progress.restarted() ? FORM_OF_RESTARTS : FORM;
        if (progress.dropped()) form = FORM_OF_DEPARTURE;
        if (!placement.equals(TargetPlacement.INITIAL)) form = FORM_OF_PLACEMENT;
        if (progress.starts() > 0) form = FORM_OF_STARTS;
        Encoder out = new Encoder(32)
                .byteValue(form)
                .varint(progress.state().ordinal())
                .text(progress.reason())
                .varint(progress.step())
                .varint(progress.timeMillis());
        if (form >= FORM_OF_PLACEMENT) {
            out.bool(progress.restarted()).bool(progress.dropped());
            out.fixed64(placement.place()).varint(placement.canaryStops()).varint(placement.otherStops());
        }
        if (form >= FORM_OF_STARTS) out.varint(progress.starts());
        return out.toBytes();
    }

    public static InstanceProgress decodeProgress(Bytes stored) {
        return decodeFully(stored, FORM_OF_STARTS, (form, in) -> {
            boolean placed = form >= FORM_OF_PLACEMENT;
            return new InstanceProgress(
                    in.enumValue(InstanceState.values()),
                    in.text(),
                    in.varint(),
                    in.varint(),
                    placed ? in.bool() : form == FORM_OF_RESTARTS,
                    placed ? in.bool() : form == FORM_OF_DEPARTURE,
                    placed
                            ? new TargetPlacement(
                                    in.fixed64(), in.varint(Integer.MAX_VALUE), in.varint(Integer.MAX_VALUE))
                            : TargetPlacement.INITIAL,
                    form >= FORM_OF_STARTS ? in.varint(Integer.MAX_VALUE) : 0);
        });
    }

    public static Bytes encode(VerdictRecord verdict) {
        return new Encoder(32)
                .byteValue(FORM)
                .varint(verdict.step())
                .varint(VerdictRecord.RESULTS.indexOf(verdict.result()))
                .fixed64(Double.doubleToLongBits(verdict.score()))
                .text(verdict.reason())
                .toBytes();
    }

    public static VerdictRecord decodeVerdict(Bytes stored) {
        return decodeFully(
                stored,
                FORM,
                (form, in) -> VerdictRecord.read(
                        in.varint(),
                        VerdictRecord.RESULTS.get(in.varint(VerdictRecord.RESULTS.size() - 1)),
                        Double.longBitsToDouble(in.fixed64()),
                        in.text()));
    }

    private static void write(Encoder out, RolloutPlan plan) {
        out.varint(plan.files().size());
        for (FileMove each : plan.files()) {
            Coordinate file = each.file();
            out.text(file.environment())
                    .text(file.application())
                    .text(file.cluster())
                    .text(file.file());
            out.varint(each.before()).varint(each.after());
        }
        plan.strategy().match(new StrategyWriter(out));
        out.text(plan.author()).text(plan.message()).text(plan.webhook()).varint(plan.lostAfterMillis());
    }

    private static RolloutPlan readPlan(Decoder in, int form) {
        List<FileMove> files = list(
                in,
                10,
                RolloutPlan.FILES_MAX,
                each -> new FileMove(
                        new Coordinate(each.text(), each.text(), each.text(), each.text()),
                        each.varint(),
                        each.varint()));
        return new RolloutPlan(
                files,
                readStrategy(in),
                in.text(),
                in.text(),
                in.text(),
                in.varint(),
                form >= FORM_OF_CHANGE ? in.text() : "",
                form >= FORM_OF_RESTARTS
                        ? new RestartPlan(
                                in.enumValue(RestartScope.values()), in.varint(RestartPlan.BATCH_MAX), in.varint())
                        : RestartPlan.DEFAULT);
    }

    private static Strategy readStrategy(Decoder in) {
        int kind = in.byteValue();
        return switch (kind) {
            case ATOMIC ->
                new Strategy.Atomic(
                        new Quorum(in.varint(10_000)),
                        new Deadlines(in.varint(), in.varint(), in.varint(), in.varint()));
            case PROGRESSIVE, PROGRESSIVE_OR_BACK, PROGRESSIVE_OF_WRITE ->
                new Strategy.Progressive(
                        list(in, 4, Strategy.Progressive.STAGES_MAX, RolloutRecordCodec::readStage),
                        new Strategy.Tolerance(in.varint(Integer.MAX_VALUE), in.varint(Integer.MAX_VALUE)),
                        in.varint(),
                        in.varint(),
                        switch (kind) {
                            case PROGRESSIVE -> Strategy.Progressive.Undecided.PAUSE;
                            case PROGRESSIVE_OR_BACK -> Strategy.Progressive.Undecided.UNDO;
                            default -> Strategy.Progressive.Undecided.PROCEED;
                        },
                        in.varint());
            case IMMEDIATE -> new Strategy.Immediate(in.varint(), in.varint());
            case CHECKED, CHECKED_AND_PUBLISHED, PUBLISHED_WITH_VOTERS ->
                new Strategy.Checked(
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.bool(),
                        kind != CHECKED,
                        kind == PUBLISHED_WITH_VOTERS ? list(in, 2, Integer.MAX_VALUE, Decoder::text) : List.of());
            case CHECKED_BY_MAJORITY ->
                new Strategy.Checked(
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.bool(),
                        in.bool(),
                        list(in, 2, Integer.MAX_VALUE, Decoder::text),
                        true);
            default -> throw new MalformedException("strategy: " + kind + " (expected: 1..9)");
        };
    }

    private static Stage readStage(Decoder in) {
        return new Stage(in.varint(Integer.MAX_VALUE), in.varint(10_000), in.varint(), in.bool());
    }

    private static <T> T decodeFully(Bytes stored, int newest, BiFunction<Integer, Decoder, T> read) {
        Decoder in = new Decoder(stored);
        int form = in.byteValue();
        if (form < FORM || form > newest)
            throw new MalformedException("form: " + form + " (expected: " + FORM + ".." + newest + ")");
        try {
            T value = read.apply(form, in);
            in.expectEnd();
            return value;
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }

    private static <T> List<T> list(Decoder in, int bytesEach, int max, Function<Decoder, T> read) {
        int count = in.count(bytesEach);
        if (count > max) throw new MalformedException("elements: " + count + " (expected: <= " + max + ")");
        List<T> all = new ArrayList<>(count);
        for (int i = 0; i < count; i++) all.add(read.apply(in));
        return all;
    }

    private record StrategyWriter(Encoder out) implements Strategy.Cases<Encoder> {
        @Override
        public Encoder atomic(Strategy.Atomic atomic) {
            Deadlines deadlines = atomic.deadlines();
            out.byteValue(ATOMIC).varint(atomic.quorum().basisPoints());
            out.varint(deadlines.prepareMillis()).varint(deadlines.stageMillis());
            return out.varint(deadlines.applyMillis()).varint(deadlines.undoMillis());
        }

        @Override
        public Encoder progressive(Strategy.Progressive progressive) {
            int kind = switch (progressive.undecided()) {
                case PAUSE -> PROGRESSIVE;
                case UNDO -> PROGRESSIVE_OR_BACK;
                case PROCEED -> PROGRESSIVE_OF_WRITE;
            };
            out.byteValue(kind).varint(progressive.stages().size());
            for (Stage each : progressive.stages())
                out.varint(each.count())
                        .varint(each.basisPoints())
                        .varint(each.minimumMillis())
                        .bool(each.judged());
            Strategy.Tolerance tolerance = progressive.tolerance();
            out.varint(tolerance.lostMax()).varint(tolerance.refusedMax());
            return out.varint(progressive.applyMillis())
                    .varint(progressive.verdictMillis())
                    .varint(progressive.undoMillis());
        }

        @Override
        public Encoder immediate(Strategy.Immediate immediate) {
            return out.byteValue(IMMEDIATE).varint(immediate.applyMillis()).varint(immediate.undoMillis());
        }

        @Override
        public Encoder checked(Strategy.Checked checked) {
            int kind = checked.published() ? CHECKED_AND_PUBLISHED : CHECKED;
            if (!checked.voted().isEmpty()) kind = PUBLISHED_WITH_VOTERS;
            out.byteValue(checked.byMajority() ? CHECKED_BY_MAJORITY : kind)
                    .varint(checked.voteMillis())
                    .varint(checked.applyMillis());
            out.varint(checked.undoMillis()).bool(checked.direct());
            if (checked.byMajority()) out.bool(checked.published());
            if (checked.byMajority() || !checked.voted().isEmpty())
                out.varint(checked.voted().size());
            checked.voted().forEach(out::text);
            return out;
        }
    }
}
