package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/** Makes the sequence of a seed. Each seed leaves out some kinds of steps, so that the others meet more often. */
final class StepGenerator {
    private static final int LENGTH = 100;

    private final SplittableRandom random;
    private final List<Step> steps = new ArrayList<>();

    private StepGenerator(long seed) {
        random = new SplittableRandom(seed);
    }

    static List<Step> generate(long seed, Set<StepKind> allowed) {
        return new StepGenerator(seed).generate(allowed);
    }

    private List<Step> generate(Set<StepKind> allowed) {
        List<StepKind> kinds = new ArrayList<>();
        while (kinds.isEmpty())
            for (StepKind kind : allowed)
                // An old commit needs a real Git repository, which makes the whole sequence slow.
                if (chance(kind == StepKind.RERUN_OLD ? 4 : 65)) kinds.addAll(Collections.nCopies(kind.weight, kind));
        while (steps.size() < LENGTH) {
            StepKind kind = pick(kinds);
            steps.add(Step.parse((steps.size() + 1) + " " + kind + " " + drawArguments(kind)));
        }
        return steps;
    }

    private String drawArguments(StepKind kind) {
        App app = chance(75) ? App.SHOP : App.MAIL;
        List<Key> keys = chance(75) ? app.keys() : List.of(Key.values());
        Instance instance = pick(Instance.WITH_RULES);
        String emergency = chance(30) ? " --emergency" : "";
        return switch (kind) {
            case SET -> drawValue(pick(keys)) + emergency;
            case UNSET -> pick(keys.stream().filter(Key::isOptional).toList()) + "=0" + emergency;
            case PUT -> drawEdit(app.keys()) + emergency;
            case REQUEST, STAGE -> drawEdit(keys);
            case CANARY_SET -> instance + " " + drawEdit(instance.app.keys());
            case CANARY_RELEASE, CANARY_DROP -> instance.toString();
            case ADVANCE, ABORT, FAIL_GUARD -> app.toString();
            case UNDO -> drawTarget(StepKind.values()) + emergency;
            case UNDO_LAST -> app + emergency;
            case UNDO_REQUEST -> drawTarget(StepKind.REQUEST, StepKind.COMMIT, StepKind.ROLLBACK_TO);
            case UNDO_ROLLOUT -> drawTarget(StepKind.STAGE, StepKind.COMMIT);
            case ROLLBACK -> app + " " + drawTarget(StepKind.values()) + emergency;
            case ROLLBACK_TO -> drawTarget(StepKind.values()) + emergency + (chance(50) ? " --secrets" : "");
            case COMMIT ->
                drawEdit(keys.stream().filter(key -> key != Key.PASSWORD).toList()) + drawApplyFlags();
            case REVERT, RERUN -> drawApplyFlags();
            case QUEUE -> drawValue(pick(app.keys()));
            case PIN -> drawValue(Key.POOL);
            case UNPIN, RERUN_OLD, OVERLOAD, RECOVER, TOGGLE_APPROVALS -> "";
        };
    }

    private String drawEdit(List<Key> keys) {
        StringJoiner edit = new StringJoiner(" ");
        do {
            Key key = pick(keys);
            edit.add(key.isOptional() && chance(20) ? key + "=0" : drawValue(key));
        } while (chance(35));
        return edit + (chance(20) ? " ^" + pick(keys) : "");
    }

    /** Values repeat often, and include the tuned one. A password is never used twice. */
    private String drawValue(Key key) {
        return key + "=" + (key == Key.PASSWORD ? 101 + steps.size() : random.nextInt(1, Key.TUNED + 1));
    }

    /** Prefers recent steps. */
    private String drawTarget(StepKind... kinds) {
        for (int number = steps.size(); number > 1; number--)
            if (List.of(kinds).contains(steps.get(number - 1).kind())
                    && chance(kinds.length == StepKind.values().length ? 20 : 50)) return "@" + number;
        return "@1";
    }

    private String drawApplyFlags() {
        return (chance(40) ? " --staged" : "") + (chance(70) ? " --approve" : "") + (chance(25) ? " --overrule" : "");
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
