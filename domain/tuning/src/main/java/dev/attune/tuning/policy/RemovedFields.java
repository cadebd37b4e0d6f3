package dev.attune.tuning.policy;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Handles the fields that only stored policies may have, for one policy. A new text with such a field is refused. Not thread-safe. */
final class RemovedFields {
    private final boolean stored;
    private final List<String> unsupported = new ArrayList<>();

    /** A removed field or value, and what a policy has instead. */
    enum Field {
        MAXIMIZE("maximize", "a goal or steps"),
        KEYS("keys", "key"),
        RANGES("ranges", "range"),
        SHADOW("mode: shadow", "mode: recommend"),
        HOLDOUT("holdout", "strategy: progressive"),
        COMBINE("combine", "priority"),
        SUPERHARD("goal.kind: superhard", "kind: hard"),
        AUTO_GAIN("goal.gain: auto", "helps: higher or helps: lower"),
        MODEL("goal.model", "helps, or a gain in the metric's unit"),
        SHARE("goal.share", "a lower limits.maxStep"),
        DEPUTY("goal.deputy", "proxy"),
        RETURN_WHEN("return.when", "steps.clear");

        private final String text;
        private final String replacement;

        Field(String text, String replacement) {
            this.text = text;
            this.replacement = replacement;
        }

        private String describe() {
            return text + " was removed (use " + replacement + " instead)";
        }
    }

    RemovedFields(boolean stored) {
        this.stored = stored;
    }

    /** Returns whether a stored policy has the field, and marks it as read. Throws if a new one has it. */
    boolean accept(Fields owner, Field field) {
        String[] parts = field.text.split(": ", -1);
        String name = parts[0].substring(parts[0].indexOf('.') + 1);
        if (!owner.has(name) || (parts.length > 1 && !owner.text(name).equals(parts[1]))) return false;
        Node value = owner.need(name);
        if (!stored) throw Fields.error(value, field.describe());
        return true;
    }

    /** Records that the policy cannot run as it was written, because of this field. */
    void pause(Field field) {
        unsupported.add(field.describe());
    }

    /** Returns why the policy cannot run; empty if it can. */
    String describeUnsupported() {
        return String.join(", and ", unsupported);
    }
}
