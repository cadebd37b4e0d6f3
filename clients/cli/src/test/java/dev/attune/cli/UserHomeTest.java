package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserHomeTest {
    @TempDir
    private Path account;

    @TempDir
    private Path work;

    @Test
    void accountsFolder_isUsedOnlyWithoutTheVariable() {
        assertThat(UserHome.addTo(Map.of(), account.toString(), work)).containsEntry("HOME", account.toString());
        assertThat(UserHome.addTo(Map.of("HOME", "/a"), account.toString(), work))
                .containsEntry("HOME", "/a");
    }

    @Test
    void filesInTheWorkingDirectory_stayInUse() throws IOException {
        Files.createDirectories(work.resolve(".config/attune"));

        assertThat(UserHome.addTo(Map.of(), account.toString(), work)).isEmpty();
    }

    @Test
    void accountWithoutAFolder_usesTheWorkingDirectory() {
        assertThat(UserHome.addTo(Map.of(), account.resolve("missing").toString(), work))
                .isEmpty();
    }
}
