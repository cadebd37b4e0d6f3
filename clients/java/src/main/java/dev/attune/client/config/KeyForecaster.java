package dev.attune.client.config;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyForecast;
import dev.attune.model.config.KeyStatus;
import java.util.HashMap;
import java.util.Map;

/** Predicts which keys would not take effect if a release changed them. Not thread-safe. */
final class KeyForecaster {
    private final KeyUsage usage;
    private final Map<String, KeyStatus.Effect> declared = new HashMap<>();

    KeyForecaster(KeyUsage usage) {
        this.usage = usage;
    }

    /** Replaces the effects that the application has declared. */
    void declare(Map<String, KeyStatus.Effect> effects) {
        declared.clear();
        declared.putAll(effects);
    }

    /** Returns the forecast for each file. */
    Map<String, KeyForecast> forecast(ConfigSnapshot snapshot) {
        // An application that has read nothing is still starting.
        if (declared.isEmpty() && (usage.isUntracked() || usage.readKeys().isEmpty())) return Map.of();
        String placeholders = snapshot.joinValuesWithPlaceholders();
        Map<String, KeyForecast> byFile = new HashMap<>();
        snapshot.files().forEach((name, file) -> byFile.put(name, forecast(snapshot, file, placeholders)));
        return byFile;
    }

    private KeyForecast forecast(ConfigSnapshot snapshot, FileContent file, String placeholders) {
        Map<String, String> keys = file.keys();
        // A file this large holds data, such as translations, and would use up the limit.
        if (keys == null || keys.size() > KeyForecast.KEYS_MAX) return KeyForecast.NONE;
        Map<String, KeyStatus.Effect> effects = new HashMap<>();
        for (String key : keys.keySet()) {
            KeyStatus.Effect effect = predict(snapshot, file.file(), key);

            if (effect != KeyStatus.Effect.NOT_READ || !placeholders.contains("${" + key)) effects.put(key, effect);
        }
        return KeyForecast.of(effects);
    }

    private KeyStatus.Effect predict(ConfigSnapshot snapshot, String file, String key) {
        if (usage.isUntracked()) return declared.getOrDefault(key, KeyStatus.Effect.UNKNOWN);
        KeyStatus noEffect = KeyStatusTable.findNoEffect(snapshot, file, key, usage);
        return (noEffect != null ? noEffect : usage.infer(key, 0)).effect();
    }
}
