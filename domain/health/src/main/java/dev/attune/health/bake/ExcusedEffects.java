package dev.attune.health.bake;

import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Separates the effects that the writes of a {@link Bake} are excused for from other harm. Not thread-safe. */
final class ExcusedEffects {
    // It outlasts the time of its write, so that a later write is not blamed for it. Null if none has shown.
    private @Nullable Harm intended;

    /**
     * Returns the harm that no excuse covers, or else the same harm with its excuse. The former must not hide behind the latter, so the rule
     * looks again.
     *
     * @param excuses those of the writes that may have caused the harm
     */
    Sighting examine(Sighting found, List<WriteExcuse> excuses, HarmRule rule, TrafficLog log) {
        WriteExcuse excuse = chooseExcuse(found.harm(), excuses);
        if (excuse == WriteExcuse.NONE) return found;
        Found rest = rule.beyond(excuse).find(log.errors()).orElse(null);
        if (rest != null && (excuse.isIntended() || rest.harm().isUndoable())) return Sighting.of(rest, log.step() - 1);
        log.acceptPresent();
        if (excuse.isIntended()) intended = found.harm();
        else if (!excuse.mayCover(found.harm())) return found;
        return new Sighting(found.harm(), found.onsetStep(), excuse, 0);
    }

    private WriteExcuse chooseExcuse(Harm harm, List<WriteExcuse> excuses) {
        if (!harm.instances().isEmpty()) return WriteExcuse.NONE;
        if ((intended != null && !harm.exceeds(intended)) || excuses.stream().anyMatch(WriteExcuse::isIntended))
            return WriteExcuse.INTENDED;
        return excuses.contains(WriteExcuse.SWITCH_OFF) ? WriteExcuse.SWITCH_OFF : WriteExcuse.NONE;
    }

    /** Returns the result of a write without a finding, with the intended effect that it had. */
    BakeVerdict explain(BakeVerdict quiet) {
        if (intended == null) return quiet;
        String effect = "as intended, " + intended.describe();
        return quiet.result() == BakeVerdict.Result.NO_HARM_SEEN
                ? quiet.withRemark(effect)
                : BakeVerdict.notJudged(effect);
    }

    /** Forgets the intended effect, because a new reference shows it. */
    void forget() {
        intended = null;
    }
}
