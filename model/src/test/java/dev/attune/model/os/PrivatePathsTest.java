package dev.attune.model.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class PrivatePathsTest {
    @TempDir
    private Path directory;

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void newPaths_haveTheOwnersMode() throws IOException {
        for (Path each : createEachKind())
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                    .isEqualTo(Files.isDirectory(each) ? "rwx------" : "rw-------");
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void newPaths_haveOnlyTheOwnersAcl() throws IOException {
        for (Path each : createEachKind())
            assertThat(Files.getFileAttributeView(each, AclFileAttributeView.class)
                            .getAcl())
                    .map(AclEntry::principal)
                    // Wine adds this account to every ACL.
                    .filteredOn(account -> !account.getName().endsWith("\\SYSTEM"))
                    .containsOnly(
                            Files.getOwner(each),
                            each.getFileSystem()
                                    .getUserPrincipalLookupService()
                                    .lookupPrincipalByName(System.getProperty("user.name")));
    }

    @Test
    void existingFile_isRefusedAndKept() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "old");

        assertThatThrownBy(() -> PrivatePaths.createFile(file)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(file).hasContent("old");
    }

    private List<Path> createEachKind() throws IOException {
        return List.of(
                PrivatePaths.createFile(directory.resolve("file")),
                PrivatePaths.createTempFile(directory, "a", ".part"),
                PrivatePaths.createDirectories(directory.resolve("a/b")),
                PrivatePaths.createTempDirectory(directory, "a"));
    }
}
