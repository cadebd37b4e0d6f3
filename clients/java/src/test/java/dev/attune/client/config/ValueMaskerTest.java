package dev.attune.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.InstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ValueMaskerTest {
    private static final String ENCRYPTED = "{sealed:1.k1.orders~AA}";

    @Test
    void validatorThatParsesASecret_doesNotRevealIt() {
        ConfigGuard parses = change -> change.newValue("pin").map(pin -> "odd: " + Integer.parseInt(pin));

        for (String secret : List.of("p", "pw1", "hunter2", "a long pass phrase", "a$${b}"))
            assertThat(reject(secret, parses)).isEqualTo("For input string: \"***\"");
    }

    @Test
    void otherValuesOfAFileWithASecret_stayReadable() {
        assertThat(reject("50", change -> Optional.of("size: 50000 is too large for pin 50")))
                .isEqualTo("size: 50000 is too large for pin ***");
    }

    @Test
    void elementOfASecretList_isMasked() {
        assertThat(reject("hunter2,hunter3", change -> Optional.of("bad key hunter3")))
                .isEqualTo("bad key ***");
    }

    @Test
    void fixedHint_doesNotRevealASecretThatIsPartOfIt() {
        String hint = "the gateway expects a number of milliseconds";

        assertThat(reject("second", change -> Optional.of(hint))).isEqualTo(hint);
        assertThat(reject("second", change -> Optional.of(hint + ": xsecondx"))).doesNotContain("second");
    }

    private static String reject(String secret, ConfigGuard validator) {
        Bytes text = Bytes.utf8("size=50000\npin=" + ENCRYPTED);
        var layer = new FileLayer(
                new Coordinate("prod", "orders", "default", "a.properties"),
                1,
                text,
                Map.of("size", "50000", "pin", ENCRYPTED),
                Map.of(ENCRYPTED, secret),
                false);
        var file = new FileContent(
                "a.properties",
                "default",
                1,
                2,
                Digests.sha256(text),
                text,
                Map.of("size", "50000", "pin", secret),
                List.of(layer));
        try (var source = new InMemoryConfig(
                InstanceSpec.of("i1", "prod", "orders"), new ConfigUpdate(1, true, List.of(), List.of()))) {
            source.config().guard(validator);
            source.offer(new ConfigUpdate(2, true, List.of(file), List.of()));
            return source.config().rejectedUpdate().orElseThrow().reason();
        }
    }
}
