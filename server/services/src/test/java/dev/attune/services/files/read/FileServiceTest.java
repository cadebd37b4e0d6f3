package dev.attune.services.files.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.attune.access.Principal;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.LaggingKeyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.effect.CheckResult;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.PublishResult;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FileServiceTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "application.yaml");
    private static final Principal ADA = Callers.administrator("ada");
    private static final WriteOptions WHY = WriteOptions.because("why");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final FileServices files =
            FileServices.create(keyspace, Clock.fixed(Instant.ofEpochMilli(1_700_000_000_000L), ZoneOffset.UTC));

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void publishedText_isReadBackByteForByteWithItsRelease() {
        Bytes text = Bytes.utf8("a: 1 # kept\r\n");

        PublishResult done = files.publisher().publish(ADA, FILE, text, WHY);
        FileView read = files.reader().read(ADA, FILE, ReadLevel.LINEARIZABLE);

        assertThat(read.release()).isEqualTo(done.release());
        assertThat(read.release().text()).isEqualTo(text);
        assertThat(read.release().revision()).isEqualTo(done.revision()).isEqualTo(keyspace.revision());
        assertThat(read.release().author()).isEqualTo("ada");
        assertThat(read.release().timeMillis()).isEqualTo(1_700_000_000_000L);
    }

    @Test
    void sameTextAgain_makesNoReleaseAndNoRevision() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);
        long before = keyspace.revision();

        PublishResult again = files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);

        assertThat(again.created()).isFalse();
        assertThat(again.release().number()).isEqualTo(1);
        assertThat(keyspace.revision()).isEqualTo(before);
    }

    @Test
    void nodeThatLags_refusesLostUpdatesAndBelievesNoOldState() {
        long old =
                files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY).revision();
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 2\n"), WHY);
        LaggingKeyspace behind = new LaggingKeyspace(keyspace, old);
        FileServices lagging = FileServices.create(behind, Clock.systemUTC());

        AttuneException lost = catchThrowableOfType(
                AttuneException.class, () -> lagging.publisher().publish(ADA, FILE, Bytes.utf8("a: 3\n"), WHY.onto(1)));
        PublishResult based = lagging.publisher().publish(ADA, FILE, Bytes.utf8("a: 3\n"), WHY.onto(2));
        // On the old state this text is current already.
        PublishResult same = FileServices.create(behind, Clock.systemUTC())
                .publisher()
                .publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);

        assertThat(lost.code()).isEqualTo(ErrorCode.CONFLICT);
        assertThat(based.release().number()).isEqualTo(3);
        assertThat(same.created()).isTrue();
        assertThat(same.release().number()).isEqualTo(4);
    }

    @Test
    void writersOfOneFileAtTheSameTime_eachGetTheirOwnReleaseWithoutGaps() {
        List<CompletableFuture<PublishResult>> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            Bytes content = Bytes.utf8("a: " + i + "\n");
            all.add(CompletableFuture.supplyAsync(
                    () -> files.publisher().publish(ADA, FILE, content, WHY), task -> new Thread(task).start()));
        }

        List<Long> numbers = all.stream()
                .map(each -> each.join().release().number())
                .sorted()
                .collect(Collectors.toList());

        assertThat(numbers).isEqualTo(LongStream.rangeClosed(1, 40).boxed().collect(Collectors.toList()));
    }

    @Test
    void staleBase_isRefusedAndChangesNothing() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 2\n"), WHY);

        AttuneException refused =
                failure(() -> files.publisher().publish(ADA, FILE, Bytes.utf8("a: 3\n"), WHY.onto(1)));

        assertThat(refused.code()).isEqualTo(ErrorCode.CONFLICT);
        assertThat(files.reader()
                        .read(ADA, FILE, ReadLevel.LINEARIZABLE)
                        .release()
                        .number())
                .isEqualTo(2);
        assertThat(files.publisher()
                        .publish(ADA, FILE, Bytes.utf8("a: 3\n"), WHY.onto(2))
                        .created())
                .isTrue();
    }

    @Test
    void anyCallsInAnyOrder_agreeWithANaiveModel() {
        long seed = 99;
        Random random = new Random(seed);
        List<Coordinate> coordinates = new ArrayList<>();
        for (String cluster : List.of("default", "eu"))
            for (String name : List.of("a.yaml", "b")) coordinates.add(new Coordinate("prod", "orders", cluster, name));
        Map<Coordinate, Model> models = new HashMap<>();
        for (int step = 0; step < 600; step++) {
            Coordinate file = coordinates.get(random.nextInt(coordinates.size()));
            Model model = models.computeIfAbsent(file, f -> new Model());
            int what = random.nextInt(10);
            String text = "k: " + random.nextInt(4) + "\n";
            String about = "seed " + seed + " step " + step;
            if (what < 6) {
                files.publisher().publish(ADA, file, Bytes.utf8(text), WHY);
                model.release(text, ReleaseKind.NORMAL);
            } else if (what < 9 && !model.texts.isEmpty()) {
                int to = 1 + random.nextInt(model.texts.size());
                files.publisher().rollback(ADA, file, to, WHY);
                model.release(model.texts.get(to - 1), ReleaseKind.ROLLBACK);
            } else if (model.current > 0) {
                files.publisher().delete(ADA, file, false, WHY);
                model.current = 0;
            } else {
                assertThat(failure(() -> files.publisher().delete(ADA, file, false, WHY))
                                .code())
                        .as(about)
                        .isEqualTo(ErrorCode.NOT_FOUND);
            }
            model.check(file, about);
        }
        long present = models.values().stream().filter(m -> m.current > 0).count();
        assertThat(files.reader()
                        .list(ADA, "prod", "orders", ReadLevel.LINEARIZABLE)
                        .files())
                .hasSize((int) present);
    }

    @Test
    void listAskedForAgain_showsWhatHasChangedBetween() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);
        FileListing first = files.reader().list(ADA, "prod", "orders", ReadLevel.STALE);
        assertThat(files.reader().list(ADA, "prod", "orders", ReadLevel.STALE)).isEqualTo(first);

        files.publisher().delete(ADA, FILE, false, WHY);

        assertThat(first.files()).hasSize(1);
        assertThat(files.reader().list(ADA, "prod", "orders", ReadLevel.STALE).files())
                .isEmpty();
    }

    @Test
    void historyPages_coverEveryReleaseOnceNewestFirst() {
        for (int i = 1; i <= 7; i++) files.publisher().publish(ADA, FILE, Bytes.utf8("a: " + i + "\n"), WHY);

        List<Long> seen = new ArrayList<>();
        long before = 0;
        do {
            ReleasePage<Long> page =
                    files.reader().history(ADA, FILE, before, 3, ReadLevel.LINEARIZABLE, Release::number);
            seen.addAll(page.releases());
            before = page.before();
        } while (before > 0);

        assertThat(seen).containsExactly(7L, 6L, 5L, 4L, 3L, 2L, 1L);
    }

    @Test
    void namesInUse_areListedWithoutReadingWhatLiesBelow() {
        for (String env : List.of("prod", "prod-eu", "staging"))
            for (String app : List.of("orders", "orders.v2", "web"))
                files.publisher().publish(ADA, new Coordinate(env, app, "default", "a"), Bytes.utf8("a=1\n"), WHY);

        assertThat(files.reader().environments(ADA, ReadLevel.LINEARIZABLE).names())
                .containsExactly("prod", "prod-eu", "staging");
        assertThat(files.reader()
                        .applications(ADA, "prod", ReadLevel.LINEARIZABLE)
                        .names())
                .containsExactly("orders", "orders.v2", "web");
        assertThat(files.reader()
                        .applications(ADA, "none", ReadLevel.LINEARIZABLE)
                        .names())
                .isEmpty();
    }

    @Test
    void filesOfAnEnvironment_comeByPageWithoutDeletedOnes() {
        List<Coordinate> made = new ArrayList<>();
        for (String app : List.of("billing", "orders.v2", "orders"))
            for (String name : List.of("a", "b", "c")) made.add(new Coordinate("prod", app, "default", name));
        for (Coordinate each : made)
            for (int i = 0; i < 3; i++) files.publisher().publish(ADA, each, Bytes.utf8("a=" + i + "\n"), WHY);
        files.publisher().publish(ADA, new Coordinate("prod-eu", "orders", "default", "a"), Bytes.utf8("a=1\n"), WHY);
        files.publisher().delete(ADA, made.remove(3), false, WHY);

        List<Coordinate> seen = new ArrayList<>();
        Coordinate after = null;
        for (int page = 0; page < 5; page++) {
            for (FileListing.Entry each : files.reader()
                    .list(ADA, "prod", after, 2, ReadLevel.LINEARIZABLE)
                    .files()) seen.add(each.file());
            after = seen.get(seen.size() - 1);
        }

        assertThat(seen).isEqualTo(made);
    }

    @Test
    void checkedText_saysWhatItWouldDoAndWritesNothing() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\nb: 1\nc: 1\n"), WHY);
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 2\nb: 1\nc: 1\n"), WHY);
        long before = keyspace.revision();

        CheckResult checked = files.publisher().check(ADA, FILE, Bytes.utf8("a: 1\nb: 3\nc: 1\nd: ${gone}\n"), 1);

        assertThat(checked.problem()).isEmpty();
        assertThat(checked.current()).isEqualTo(2);
        assertThat(checked.keys())
                .containsExactly(
                        new KeyDiff.Entry("a", "2", "1"),
                        new KeyDiff.Entry("b", "1", "3"),
                        new KeyDiff.Entry("d", null, "${gone}"));
        assertThat(checked.overwrites()).containsExactly(new KeyDiff.Entry("a", "2", "1"));
        assertThat(checked.unresolved()).containsExactly("gone");
        assertThat(keyspace.revision()).isEqualTo(before);
    }

    @Test
    void checkedTextThatIsNotValid_isToldWithItsPlace() {
        CheckResult checked = files.publisher().check(ADA, FILE, Bytes.utf8("a: 1\nb: [\n"), 0);

        assertThat(checked.problem().map(each -> ((InvalidDocumentException) each).line()))
                .hasValueSatisfying(line -> assertThat(line).isGreaterThan(1));
        keyspace.majorityLost(true);
        assertThat(failure(() -> files.publisher().check(ADA, FILE, Bytes.utf8("a: 1\n"), 0))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void invalidText_isRefusedWithItsPlaceAndNeverBecomesARelease() {
        AttuneException refused = failure(() -> files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\nb: [\n"), WHY));

        assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(refused).hasMessageContaining("line ");
        assertThat(failure(() -> files.reader().read(ADA, FILE, ReadLevel.LINEARIZABLE))
                        .code())
                .isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void lostMajority_failsTheWriteAndLeavesStaleReads() {
        files.publisher().publish(ADA, FILE, Bytes.utf8("a: 1\n"), WHY);
        keyspace.majorityLost(true);

        assertThat(failure(() -> files.publisher().publish(ADA, FILE, Bytes.utf8("a: 2\n"), WHY))
                        .code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(files.reader().read(ADA, FILE, ReadLevel.STALE).release().number())
                .isEqualTo(1);
    }

    private static AttuneException failure(Runnable call) {
        return catchThrowableOfType(AttuneException.class, call::run);
    }

    /** What a file should be. */
    private final class Model {
        final List<String> texts = new ArrayList<>();
        final List<ReleaseKind> kinds = new ArrayList<>();
        int current;

        void release(String text, ReleaseKind kind) {
            if (current > 0 && texts.get(current - 1).equals(text)) return;
            texts.add(text);
            kinds.add(kind);
            current = texts.size();
        }

        void check(Coordinate file, String about) {
            if (texts.isEmpty()) return;
            ReleasePage<Release> history =
                    files.reader().history(ADA, file, 0, 100, ReadLevel.LINEARIZABLE, whole -> whole);
            assertThat(history.current()).as(about).isEqualTo(current);
            int newest = texts.size();
            assertThat(history.releases()).as(about).hasSize(Math.min(100, newest));
            Release last = history.releases().get(0);
            assertThat(last.number()).as(about).isEqualTo(newest);
            assertThat(last.kind()).as(about).isEqualTo(kinds.get(newest - 1));
            if (current == 0) return;
            Release read =
                    files.reader().read(ADA, file, ReadLevel.LINEARIZABLE).release();
            assertThat(read.text().toUtf8()).as(about).isEqualTo(texts.get(current - 1));
        }
    }
}
