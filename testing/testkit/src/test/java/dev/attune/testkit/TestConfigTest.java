package dev.attune.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.client.config.BoundRecord;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.DefaultValue;
import dev.attune.client.config.Property;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TestConfigTest {
    private record Pool(
            int min, int max, @DefaultValue("5s") Duration patience) {
        Pool {
            if (min > max) throw new IllegalArgumentException("min: " + min + " (expected: <= " + max + ")");
        }
    }

    @Test
    void setFlag_replacesOneFlag() {
        try (TestConfig test = TestConfig.of(Map.of())) {
            test.setFlag("new-ui", true);
            test.setFlag("color", "red");
            test.setFlag("new-ui", false);

            assertThat(test.config().text("flags.json").orElseThrow().toUtf8())
                    .containsIgnoringWhitespaces("{\"off\":false}", "{\"test\":\"red\"}")
                    .doesNotContain("true");
        }
    }

    @Test
    void valuesOfAMap_areReadAndFollowed() {
        TestConfig test = TestConfig.of(Map.of("pool.min", "1", "pool.max", "5", "greeting", "hi = there\n"));
        Config config = test.config();
        Property<Integer> max = config.property("pool.max", Integer.class);
        BoundRecord<Pool> pool = config.bind("pool", Pool.class);
        List<String> told = new ArrayList<>();
        config.onChange(change -> told.addAll(change.changedKeys()));
        assertThat(pool.get()).isEqualTo(new Pool(1, 5, Duration.ofSeconds(5)));
        assertThat(config.getString("greeting", "")).isEqualTo("hi = there\n");

        test.set("pool.max", "7");

        assertThat(max.get()).isEqualTo(7);
        assertThat(pool.get().max()).isEqualTo(7);
        assertThat(told).containsExactly("pool.max");
        test.remove("pool.max");
        test.remove("never.there");
        assertThat(max.get()).isEqualTo(7);
        assertThat(config.vetoedCount()).isEqualTo(1);
        assertThat(config.rejectedUpdate().map(vetoed -> vetoed.reason()))
                .contains("pool.max: missing (expected: a value)");
    }

    @Test
    void severalValues_areOneStep_whichAGuardSeesWhole() {
        TestConfig test = TestConfig.of(Map.of("pool.min", "1", "pool.max", "5"));
        BoundRecord<Pool> pool = test.config().bind("pool", Pool.class);

        test.set("pool.min", "6");
        assertThat(pool.get().min()).isEqualTo(1);
        assertThat(test.config().vetoedCount()).isEqualTo(1);

        test.set(Map.of("pool.min", "6", "pool.max", "9"));
        assertThat(pool.get()).isEqualTo(new Pool(6, 9, Duration.ofSeconds(5)));
        assertThat(test.config().rejectedUpdate()).isEmpty();
    }

    @Test
    void textOfAFile_isReadAsTheCentreReadsIt() {
        TestConfig test = TestConfig.ofFile("orders.yaml", "host: db1\nurl: jdbc://${host}/orders\nzones: [a, b]\n");
        Config config = test.config();
        assertThat(config.get("url")).contains("jdbc://db1/orders");
        assertThat(config.getList("zones")).containsExactly("a", "b");

        test.set("host", "db2");
        assertThat(config.get("url")).contains("jdbc://db2/orders");

        test.put("orders.yaml", "host: db3\n");
        test.put("notes.txt", "for people");
        assertThat(config.snapshot().keys()).isEqualTo(Map.of("host", "db3"));
        assertThat(config.text("notes.txt")).contains(Bytes.utf8("for people"));
        assertThatThrownBy(() -> test.put("orders.yaml", "a: [1\n")).isInstanceOf(AttuneException.class);
        assertThat(config.get("host")).contains("db3");
    }

    @Test
    void itLooksLikeAConfigThatFollowsTheCentre() {
        try (TestConfig test = TestConfig.of(Map.of())) {
            Config config = test.config();

            assertThat(config.source()).isEqualTo(ConfigSource.CENTRE);
            assertThat(config.staleFor()).isZero();
            assertThat(config.failure()).isEmpty();
            config.signals().counter("orders.failed").increment();
        }
    }

    @Test
    void listenerThatChangesValues_isToldOfThatNext() {
        TestConfig test = TestConfig.of(Map.of("a", "1"));
        List<String> told = new ArrayList<>();
        test.config().onChange("a", (before, after) -> {
            if (after.equals(Optional.of("2"))) test.set("a", "3");
            told.add("first " + after.orElse(""));
        });
        test.config().onChange("a", (before, after) -> told.add("second " + after.orElse("")));

        test.set("a", "2");

        assertThat(told).containsExactly("first 2", "second 2", "first 3", "second 3");
    }

    @Test
    @Timeout(120)
    void reportOfAFailedStart_returnsBecauseThereIsNoServer() {
        try (TestConfig test = TestConfig.ofFile("app.yaml", "size: 1")) {
            assertThat(test.config().reportStartFailure(new IllegalStateException("no pool")))
                    .isFalse();
        }
    }
}
