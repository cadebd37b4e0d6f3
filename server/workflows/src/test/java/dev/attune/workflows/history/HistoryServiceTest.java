package dev.attune.workflows.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditSettings;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class HistoryServiceTest {
    private static final Principal ADMIN = new Principal("ada", Optional.of(Role.ADMIN), "t");
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "a.properties");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(Clock.systemUTC());
    private final AuditTrail trail = new AuditTrail(store, audit);
    private final WritePipeline pipeline =
            FileServices.create(keyspace, Clock.systemUTC()).pipeline();
    private final AuditIndex index = WriteLabels.createIndex();
    private final HistoryService history = new HistoryService(store, pipeline.rolloutIndex(), index, Clock.systemUTC());

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void pages_haveEveryWriteOnce_whetherOrNotItIsInTheChain() {
        for (int i = 1; i <= 230; i++) {
            put("v=" + i, byPerson());
            if (i == 220) trail.seal();
        }

        assertThat(listAll("", 0))
                .extracting(each -> each.files().get(0).release())
                .containsExactlyElementsOf(
                        LongStream.range(0, 230).mapToObj(i -> 230 - i).toList());
    }

    @Test
    void tuningSteps_areFolded_butNotAcrossAnotherWriteOfTheirFile() {
        for (int i = 1; i <= 6; i++)
            put("v=" + i, i == 1 || i == 3 ? byPerson() : byPerson().byPolicy());

        assertThat(listValues("", 0)).containsExactly("3>6", "2>3", "1>2", "null>1");
        assertThat(listAll("", 0).get(0).origin().steps()).isEqualTo(3);
    }

    @Test
    void key_selectsItselfAndTheKeysBelowIt() {
        put("flags.a.state=on\nflags.ab.state=1", byPerson());
        put("flags.a.state=on\nflags.ab.state=2", byPerson());
        put("flags.a.state=off\nflags.ab.state=3", byPerson());

        assertThat(listValues("flags.a", 0)).containsExactly("on>off", "null>on");
    }

    @Test
    void neighboringWritesOfOtherFiles_keepTheirOwnValues() {
        Coordinate other = new Coordinate("prod", "billing", "default", FILE.file());
        put("v=1", byPerson());
        for (String content : List.of("v=a", "v=b"))
            new FileWriter(pipeline)
                    .write(
                            new FileEdit.Put(other, ReleaseMetadata.ANY_BASE, Bytes.utf8(content)),
                            byPerson(),
                            List.of(),
                            null);
        put("v=2", byPerson());
        put("v=3", byPerson());
        new FileWriter(pipeline)
                .write(
                        new FileEdit.Put(other, ReleaseMetadata.ANY_BASE, Bytes.utf8("v=c")),
                        byPerson(),
                        List.of(),
                        null);

        assertThat(listValues("v", 0)).containsExactly("b>c", "2>3", "1>2", "a>b", "null>a", "null>1");
    }

    @Test
    @Tag("full")
    void keyOfALargeFile_costsLittleMoreThanItsLastWrite() {
        Coordinate large = new Coordinate("prod", "orders", "default", "large.yaml");
        for (int release = 0; release < 30; release++) {
            StringBuilder content = new StringBuilder("app:\n");
            for (int i = 0; i < 2_000 + release; i++)
                content.append(i % 50 == 0 ? "  group" + i / 50 + ":\n" : "")
                        .append("    key" + i + (i < release ? ": new\n" : ": old\n"));
            new FileWriter(pipeline)
                    .write(
                            new FileEdit.Put(large, ReleaseMetadata.ANY_BASE, Bytes.utf8(content.toString())),
                            byPerson(),
                            List.of(),
                            null);
            put("v=" + release, byPerson());
        }
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Long> bytes = new ArrayList<>();

        for (int limit : List.of(2, 2, 60)) {
            long start = threads.getCurrentThreadAllocatedBytes();
            history.list(ADMIN, new HistoryQuery("prod", "", "", "app.group0.key3", 0, Long.MAX_VALUE, limit));
            bytes.add(threads.getCurrentThreadAllocatedBytes() - start);
        }

        assertThat(bytes.get(2)).isLessThan(8 * bytes.get(1));
        assertThat(listValues("app.group0.key3", 0)).containsExactly("old>new", "null>old");
    }

    @Test
    void since_includesItsOwnTime() {
        for (int i = 1; i <= 3; i++) put("v=" + i, new ReleaseMetadata("ada", "", i, ReleaseMetadata.ANY_BASE));

        assertThat(listValues("", 2)).containsExactly("2>3", "1>2");
    }

    @Test
    void writesOfEarlierVersions_areReadFromTheirAuditRecords() {
        for (int i = 1; i <= 5; i++) put("v=" + i, byPerson());
        for (KeyValue each : store.range(AuditRecord.range(), ReadLevel.LINEARIZABLE))
            run(List.of(Operation.Put.of(
                    each.key(), AuditRecord.decode(each.value()).withWrite(null).encode())));
        trail.seal();
        run(List.of(Operation.Delete.of(FileKeys.release(FILE, 3))));

        assertThat(listValues("", 0)).containsExactly("4>5", "unknown", "unknown", "1>2", "null>1");
        assertThat(listOf(history, "orders")).hasSize(5);
    }

    @Test
    void writeOfManyFiles_isFoundByEachApplication() {
        List<FileEdit> edits = IntStream.rangeClosed(0, WriteRecord.FILES_MAX)
                .<FileEdit>mapToObj(i -> new FileEdit.Put(
                        new Coordinate("prod", "app" + i, "default", "a.properties"), 0, Bytes.utf8("v=" + i)))
                .toList();
        List<Operation> records = audit.recordFiles(
                "ada",
                "file.change",
                edits.stream().collect(Collectors.toMap(FileEdit::file, each -> 1L)),
                "change c1: all");
        new Transactions(store)
                .run(view -> pipeline.submit(
                                view, new Batch(edits, byPerson(), Clearance.FULL), DeliveryRequest.direct(null, "c1"))
                        .prepare()
                        .commit(view, List.of(), records));
        trail.seal();

        HistoryPage.Write all = listAll("", 0).get(0);
        assertThat(all.moreFiles()).isEqualTo(edits.size() - all.files().size());
        assertThat(history.list(ADMIN, new HistoryQuery("prod", "app77", "", "", 0, Long.MAX_VALUE, 7))
                        .writes())
                .extracting(HistoryServiceTest::describe)
                .containsExactly("null>77");
    }

    @Test
    void manyOtherRecords_endAPageOnlyUntilTheyAreIndexed_andHideNoWrite() {
        put("v=1", byPerson());
        for (int i = 0; i < 210; i++) {
            run(Stream.generate(() -> audit.record("app", "key.put", "k", ""))
                    .limit(100)
                    .toList());
            trail.seal();
        }

        assertThat(readPage("", 0, Long.MAX_VALUE).writes()).isEmpty();
        assertThat(listValues("", 0)).containsExactly("null>1");
        assertThat(readPage("", 0, Long.MAX_VALUE).writes()).hasSize(1);
    }

    @Test
    void sharedWrite_isFoundByEveryApplicationThatItReached_alsoIfItWasIndexedBeforeItEnded() {
        long revision = startRollout();
        assertThat(listOf(history, "app359")).isEmpty();

        run(List.of(
                new WriteResult(WriteResult.Outcome.RELEASED, 1, 1, "", "", nameApplications(360)).store(revision)));

        for (HistoryService each : List.of(
                history,
                new HistoryService(store, pipeline.rolloutIndex(), WriteLabels.createIndex(), Clock.systemUTC()))) {
            assertThat(listOf(each, "app359").get(0).result().importers()).hasSize(360);
            assertThat(listOf(each, "app360")).isEmpty();
        }
    }

    @Test
    void importers_areMarkedIfThisOrAnEarlierVersionHasCutThem() {
        long revision = startRollout();
        for (int count : List.of(49, 50, 1_000, 1_001)) {
            run(List.of(new WriteResult(WriteResult.Outcome.RELEASED, 1, 1, "", "", nameApplications(count))
                    .store(revision)));
            assertThat(listAll("", 0).get(0).result().moreImporters()).isEqualTo(count > 1_000 ? true : null);
        }
        run(List.of(
                new WriteResult(WriteResult.Outcome.RELEASED, 1, 1, "", "", nameApplications(50), null, List.of(), null)
                        .store(revision)));
        assertThat(listAll("", 0).get(0).result().moreImporters()).isTrue();
    }

    private long startRollout() {
        var edit = new WriteRecord.Edit(FILE, WriteRecord.Action.RELEASE, 0, 1);
        AuditRecord record = AuditRecord.of(1, "x", "ada", "rollout.start", "prod/1", "")
                .withWrite(new WriteRecord("prod", 1, "", "", 1, true, List.of(edit), null));
        run(List.of(Operation.Put.of(AuditRecord.key(record.id()), record.encode())));
        long revision = keyspace.revision();
        trail.seal();
        return revision;
    }

    private static List<String> nameApplications(int count) {
        return IntStream.range(0, count).mapToObj(i -> "app" + i).toList();
    }

    private static List<HistoryPage.Write> listOf(HistoryService service, String application) {
        return service.list(ADMIN, new HistoryQuery("prod", application, "", "", 0, Long.MAX_VALUE, 7))
                .writes();
    }

    @Test
    void retention_isReported_andRemovesTheResultsToo() {
        for (int i = 1; i <= 4; i++) put("v=" + i, byPerson());
        long oldest = listAll("", 0).get(3).revision();
        run(List.of(WriteResult.of(WriteResult.Outcome.RELEASED, "").store(oldest)));
        trail.update(ADMIN, old -> new AuditSettings(false, 2, false));
        trail.seal();
        assertThat(readPage("", 0, Long.MAX_VALUE).retainedSince()).isNull();

        trail.trim();

        assertThat(listValues("", 0)).containsExactly("3>4");
        assertThat(readPage("", 0, Long.MAX_VALUE).retainedSince()).isNotNull();
        assertThat(store.one(WriteResult.key(oldest), ReadLevel.LINEARIZABLE)).isEmpty();
    }

    @Test
    void events_includeTheReleasesThatHaveOutlivedTheirRecords_onEveryPage() {
        for (int i = 1; i <= 150; i++)
            put("v=" + i, new ReleaseMetadata("ada", "", 1_000L * i, ReleaseMetadata.ANY_BASE));
        List<Long> all = LongStream.range(0, 150).mapToObj(i -> 150 - i).toList();
        assertThat(listEventReleases()).isEqualTo(all);

        trail.update(ADMIN, old -> new AuditSettings(false, 30, false));
        trail.seal();
        trail.trim();

        assertThat(listAll("", 0)).hasSizeBetween(1, 30);
        assertThat(listEventReleases()).isEqualTo(all);
        assertThat(history.listEvents(ADMIN, FILE, 200))
                .extracting(FileEvent::release)
                .isEqualTo(all);
    }

    private List<Long> listEventReleases() {
        List<Long> releases = new ArrayList<>();
        for (long before = Long.MAX_VALUE; before > 0; ) {
            TimePage<FileEvent> page = history.listEvents(ADMIN, "prod", "orders", before, 7);
            page.list().forEach(each -> releases.add(each.release()));
            before = page.fromMillis();
        }
        return releases;
    }

    private ReleaseMetadata byPerson() {
        return new ReleaseMetadata("ada", "", audit.millis(), ReleaseMetadata.ANY_BASE);
    }

    private void put(String content, ReleaseMetadata metadata) {
        new FileWriter(pipeline)
                .write(
                        new FileEdit.Put(FILE, ReleaseMetadata.ANY_BASE, Bytes.utf8(content)),
                        metadata,
                        List.of(),
                        null);
    }

    private void run(List<Operation> writes) {
        store.run(new Operation.Txn(List.of(), writes, List.of()));
    }

    private HistoryPage readPage(String key, long sinceMillis, long before) {
        return history.list(ADMIN, new HistoryQuery("prod", "", "", key, sinceMillis, before, 7));
    }

    private List<HistoryPage.Write> listAll(String key, long sinceMillis) {
        List<HistoryPage.Write> all = new ArrayList<>();
        for (Long before = Long.MAX_VALUE; before != null; ) {
            HistoryPage page = readPage(key, sinceMillis, before);
            all.addAll(page.writes());
            before = page.before();
        }
        return all;
    }

    private List<String> listValues(String key, long sinceMillis) {
        return listAll(key, sinceMillis).stream()
                .map(HistoryServiceTest::describe)
                .toList();
    }

    private static String describe(HistoryPage.Write write) {
        var keys = write.files().get(0).keys();
        return keys == null
                ? "unknown"
                : keys.stream().map(each -> each.before() + ">" + each.after()).collect(Collectors.joining(" "));
    }
}
