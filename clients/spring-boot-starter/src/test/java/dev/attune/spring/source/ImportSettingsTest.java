package dev.attune.spring.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The settings are bound key by key. The result must be what Spring makes of their records, from which it also generates the metadata. */
final class ImportSettingsTest {
    @Test
    void defaults_areThoseOfTheAnnotations() {
        requireSameAsSpring(Map.of());
    }

    @Test
    void everyComponent_isBoundFromItsOwnKey() {
        Map<String, String> keys = new HashMap<>();
        addKeys("attune", AttuneProperties.class, keys);
        addKeys("attune.signals", AttuneSignalProperties.class, keys);
        addKeys("attune.restart", AttuneRestartProperties.class, keys);
        requireSameAsSpring(keys);

        keys.forEach((key, value) -> {
            requireSameAsSpring(Map.of(key, value.equals("true") ? "false" : value));
            requireSameAsSpring(Map.of(key, value));
            if (value.equals("true"))
                assertThatThrownBy(() ->
                                ImportSettings.bind(new Binder(new MapConfigurationPropertySource(Map.of(key, "")))))
                        .isInstanceOf(BindException.class);
            else requireSameAsSpring(Map.of(key, ""));
        });
    }

    private static void addKeys(String prefix, Class<?> type, Map<String, String> keys) {
        for (RecordComponent each : type.getRecordComponents()) {
            String key =
                    prefix + "." + each.getName().replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
            if (each.getType().isRecord()) addKeys(key, each.getType(), keys);
            else if (each.getType() == boolean.class) keys.put(key, "true");
            else if (each.getType() == Duration.class) keys.put(key, keys.size() + "m");
            else if (each.getType() == List.class) keys.put(key, key + ",second");
            else keys.put(each.getType() == Map.class ? key + ".tier" : key, key);
        }
    }

    private static void requireSameAsSpring(Map<String, String> keys) {
        Binder binder = new Binder(new MapConfigurationPropertySource(keys));

        ImportSettings bound = ImportSettings.bind(binder);

        assertThat(bound.properties()).as("%s", keys).isEqualTo(binder.bindOrCreate("attune", AttuneProperties.class));
        assertThat(bound.signals()).isEqualTo(binder.bindOrCreate("attune.signals", AttuneSignalProperties.class));
        assertThat(bound.restart()).isEqualTo(binder.bindOrCreate("attune.restart", AttuneRestartProperties.class));
    }
}
