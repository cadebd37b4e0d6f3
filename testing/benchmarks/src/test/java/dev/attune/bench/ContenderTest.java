package dev.attune.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContenderTest {
    @Test
    void checkoutDistributionOrLauncher_namesTheSameBuild(@TempDir Path checkout) throws IOException {
        Path distribution = checkout.resolve("dist/target/attune");
        Path launcher = Files.createFile(
                Files.createDirectories(distribution.resolve("bin")).resolve("attune"));

        assertThat(Contender.Attune.findLauncher(checkout)).isEqualTo(launcher);
        assertThat(Contender.Attune.findLauncher(distribution)).isEqualTo(launcher);
        assertThat(Contender.Attune.findLauncher(launcher)).isEqualTo(launcher);
    }

    @Test
    void checkoutThatIsNotBuilt_isRefused(@TempDir Path checkout) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Contender.Attune.findLauncher(checkout))
                .withMessageContaining("mvn package");
    }
}
