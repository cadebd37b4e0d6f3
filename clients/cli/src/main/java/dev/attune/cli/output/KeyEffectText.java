package dev.attune.cli.output;

import dev.attune.api.instances.InstanceStatus;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.ClientSentences.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the key statuses of the API for people. */
public final class KeyEffectText {
    private static final int KEYS_SHOWN_MAX = 5;

    private KeyEffectText() {}

    /** Returns the words for an effect such as {@code restart_required}. */
    public static String describe(String effect) {
        return switch (effect) {
            case "restart_required" -> "needs a restart";
            case "unknown" -> "updated; a restart may be needed";
            case "unchecked" -> "not checked";
            default -> effect.replace('_', ' ');
        };
    }

    /** Returns the words for a reported status. */
    public static String label(String effect, String detail) {
        return ClientSentences.readTopic(detail) == Topic.DELIVERED ? "delivered" : describe(effect);
    }

    private static String withoutLabel(String detail) {
        return ClientSentences.readTopic(detail) == Topic.DELIVERED
                ? detail.substring(KeyStatus.DELIVERED.length())
                : detail;
    }

    /** Returns the key of a status, followed by its detail in parentheses. */
    public static String keyWithDetail(OutcomeResponse.Key status) {
        String detail = withoutLabel(status.detail());
        return status.key() + (detail.isEmpty() ? "" : " (" + detail + ")");
    }

    /** Returns the first keys and the number of the others. */
    public static String join(List<String> keys) {
        if (keys.size() <= KEYS_SHOWN_MAX) return String.join(", ", keys);
        return String.join(", ", keys.subList(0, KEYS_SHOWN_MAX)) + " and " + (keys.size() - KEYS_SHOWN_MAX) + " more";
    }

    /** Returns the statuses of one file of an instance in one line. */
    public static String summarize(InstanceStatus.FileState file) {
        if (file.keys() == null) return "unknown";
        Map<String, List<String>> byEffect = new LinkedHashMap<>();
        for (var each : file.keys())
            byEffect.computeIfAbsent(label(each.effect(), each.detail()), none -> new ArrayList<>())
                    .add(each.key().equals(file.file()) ? describeFile(each) : each.key());
        List<String> parts = new ArrayList<>();
        byEffect.forEach((effect, keys) -> parts.add(effect + ": " + join(keys)));

        if (file.keysOmitted() != null) parts.add(file.keysOmitted() + " not listed");
        return String.join("; ", parts);
    }

    /** The reason for a failure has its own column. */
    private static String describeFile(InstanceStatus.Key status) {
        boolean plain = status.detail().isEmpty() || status.effect().equals(KeyStatus.Effect.FAILED.label());
        return plain ? status.key() : status.key() + " (" + withoutLabel(status.detail()) + ")";
    }
}
