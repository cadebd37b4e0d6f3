package dev.attune.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotStoreTest {
    @TempDir
    Path directory;

    private SnapshotStore store;

    @BeforeEach
    void open() {
        store = new SnapshotStore(directory, () -> "token", InstanceSpec.of("i", "prod", "orders"), List.of());
    }

    private static SnapshotStore.Saved at(long revision) {
        Bytes text = Bytes.utf8("a=" + revision);
        FileContent file = new FileContent(
                "a.properties",
                "default",
                revision,
                revision,
                SnapshotStore.sha256(text),
                text,
                Map.of("a", String.valueOf(revision)));
        return new SnapshotStore.Saved(
                "c1", 1000 + revision, new ConfigUpdate(revision, true, List.of(file), List.of()));
    }

    private List<Path> copies() throws IOException {
        try (var all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    @Test
    @DisplayName("S4: three generations are kept, the newest is loaded")
    void manySaves_threeStayAndNewestLoads() throws IOException {
        for (long revision : new long[] {3, 9, 10, 255, 256}) store.save(at(revision));
        assertThat(copies()).hasSize(3);
        assertThat(store.load()).contains(at(256));
    }

    @Test
    void restoredCluster_replacesHigherRevisionsOfTheOriginal() throws IOException {
        for (String token : List.of("token", "new token")) {
            for (long revision = 101; revision <= 103; revision++) store.save(at(revision));
            SnapshotStore later =
                    new SnapshotStore(directory, () -> token, InstanceSpec.of("i", "prod", "orders"), List.of());
            SnapshotStore.Saved restored = new SnapshotStore.Saved("c2", 2000, at(7).state());

            later.save(restored);

            assertThat(later.load()).contains(restored);
        }
    }

    @Test
    @DisplayName("S4: whatever byte of the newest copy is damaged, or however it is cut, the former one is used")
    void newestDamaged_formerLoads() throws IOException {
        store.save(at(1));
        store.save(at(2));
        Path newest = copies().get(1);
        byte[] whole = Files.readAllBytes(newest);
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 0x40;
            Files.write(newest, damaged);
            assertThat(store.load()).as("byte %d flipped", i).contains(at(1));
            Files.write(newest, java.util.Arrays.copyOf(whole, i));
            assertThat(store.load()).as("cut to %d bytes", i).contains(at(1));
        }
    }

    @Test
    @DisplayName("R3: what was staged is found by a later process of the same instance, and by no other")
    void stagedState_outlivesTheProcess() throws IOException {
        SnapshotStore.Staged staged = new SnapshotStore.Staged(7, 3, at(2));
        store.save(at(1));
        store.stage(staged);

        SnapshotStore later =
                new SnapshotStore(directory, () -> "token", InstanceSpec.of("i", "prod", "orders"), List.of());
        SnapshotStore other =
                new SnapshotStore(directory, () -> "token", InstanceSpec.of("j", "prod", "orders"), List.of());
        assertThat(later.staged(2_000)).containsExactly(staged);
        assertThat(other.staged(2_000)).isEmpty();
        assertThat(later.load()).contains(at(1));
        later.unstage(7);
        assertThat(store.staged(2_000)).isEmpty();
        later.unstage(7);
    }

    @Test
    @DisplayName("R3: a staged state that is damaged, of another kind or from long ago is removed")
    void stagedStateThatIsNotWhole_isRemoved() throws IOException {
        SnapshotStore.Staged staged = new SnapshotStore.Staged(7, 3, at(2));
        store.stage(staged);
        Path file = copies().get(0);
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 0x40;
            Files.write(file, damaged);
            assertThat(store.staged(2_000)).as("byte %d flipped", i).isEmpty();
            assertThat(file).doesNotExist();
        }
        store.save(at(1));
        Files.copy(copies().get(0), file);
        assertThat(store.staged(2_000)).isEmpty();
        store.stage(staged);
        assertThat(store.staged(2_000 + 8L * 24 * 3600 * 1000)).isEmpty();
        assertThat(file).doesNotExist();
    }

    @Test
    void otherSubscriptions_areNotMixedUp() throws IOException {
        store.save(at(1));
        assertThat(new SnapshotStore(directory, () -> "token", InstanceSpec.of("i", "prod", "orders"), List.of("x"))
                        .load())
                .isEmpty();
        assertThat(new SnapshotStore(
                                directory,
                                () -> "token",
                                InstanceSpec.of("other-instance", "prod", "orders"),
                                List.of())
                        .load())
                .contains(at(1));
    }

    private SnapshotStore labelled(Map<String, String> labels) {
        return new SnapshotStore(
                directory,
                () -> "token",
                new InstanceSpec("i", "prod", "orders", "default", "east", "", labels),
                List.of());
    }

    @Test
    @DisplayName("S3: a copy is found again after the application's version or a label changed")
    void labelsChange_copyIsFound() throws IOException {
        labelled(Map.of("service.version", "1.0", "tier", "web")).save(at(5));

        assertThat(labelled(Map.of("service.version", "1.1", "tier", "web")).load())
                .contains(at(5));
        assertThat(labelled(Map.of("tier", "worker")).load()).contains(at(5));
        assertThat(store.load()).as("another data centre").isEmpty();

        labelled(Map.of("tier", "worker")).save(at(4));
        labelled(Map.of("tier", "db")).save(at(6));
        assertThat(labelled(Map.of("tier", "worker")).load()).as("its own").contains(at(4));
        assertThat(labelled(Map.of()).load()).as("the newest").contains(at(6));
    }

    @Test
    @DisplayName("a copy of the first format is found, also by the next version of the application")
    void firstFormat_isRead() throws Exception {
        Path first = Path.of(java.util.Objects.requireNonNull(getClass().getResource("/local-copy-1"))
                .toURI());
        try (var all = Files.list(first)) {
            for (Path each : all.toList()) Files.copy(each, directory.resolve(each.getFileName()));
        }

        SnapshotStore.Saved saved =
                labelled(Map.of("service.version", "1.1", "tier", "web")).load().orElseThrow();

        assertThat(saved.state().revision()).isEqualTo(41);
        assertThat(saved.state().files().get(0).keys()).containsExactly(Map.entry("greeting", "hello"));
        SnapshotStore other =
                new SnapshotStore(directory, () -> "token", InstanceSpec.of("i", "prod", "orders"), List.of("b.yaml"));
        assertThat(other.load()).as("other files").isEmpty();
    }

    @Test
    void tokenIsReplaced_copyIsToBeSignedAnew() throws IOException {
        String[] token = {"old"};
        SnapshotStore rotated =
                new SnapshotStore(directory, () -> token[0], InstanceSpec.of("i", "prod", "orders"), List.of());
        assertThat(rotated.isSignedWithFormer()).isFalse();
        rotated.save(at(1));
        assertThat(rotated.isSignedWithFormer()).isFalse();

        token[0] = "new";
        assertThat(rotated.isSignedWithFormer()).isTrue();
        rotated.save(at(1));

        assertThat(rotated.load()).contains(at(1));
    }

    @Test
    void longNames_areSaved() throws IOException {
        String name = "n".repeat(128);
        SnapshotStore named = new SnapshotStore(directory, () -> "token", InstanceSpec.of(name, name, name), List.of());
        named.save(at(3));
        assertThat(named.load()).contains(at(3));
    }

    @Test
    @DisplayName("S4: a copy signed under another token, renamed, or replaced by a link is passed over")
    void foreignCopies_arePassedOver() throws IOException {
        store.save(at(1));
        SnapshotStore stranger =
                new SnapshotStore(directory, () -> "other", InstanceSpec.of("i", "prod", "orders"), List.of());
        stranger.save(at(2));
        assertThat(store.load()).contains(at(1));

        SnapshotStore staging =
                new SnapshotStore(directory, () -> "token", InstanceSpec.of("i", "test", "orders"), List.of());
        staging.save(at(9));
        Path foreign = copies().stream()
                .filter(file -> file.getFileName().toString().startsWith("test"))
                .findFirst()
                .orElseThrow();
        Path planted = directory.resolve(
                copies().get(0).getFileName().toString().replaceFirst("\\.[0-9a-f]{16}\\.", ".00000000000000ff."));
        Files.copy(foreign, planted);
        assertThat(store.load()).contains(at(1));

        Files.delete(planted);
        Files.createSymbolicLink(planted, copies().get(0));
        assertThat(store.load()).contains(at(1));
    }

    @Test
    @DisplayName("S4: the directory that is made is its owner's alone")
    void newDirectory_isPrivate() throws IOException {
        Path fresh = directory.resolve("a/b");
        new SnapshotStore(fresh, () -> "token", InstanceSpec.of("i", "p", "o"), List.of()).save(at(1));

        assertThat(java.nio.file.attribute.PosixFilePermissions.toString(Files.getPosixFilePermissions(fresh)))
                .isEqualTo("rwx------");
    }

    @Test
    void noDirectory_isNoCopy() {
        assertThat(new SnapshotStore(directory.resolve("none"), () -> null, InstanceSpec.of("i", "p", "o"), List.of())
                        .load())
                .isEmpty();
    }
}
