package dev.attune.services.instances.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.format.Document;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.problems.CurrentReleaseScan;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import dev.attune.services.node.upgrade.KeptSpellings;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which YAML values Spring applications get as Spring reads them. The delivered text has a tag before each of these. */
final class KeptSpellingTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "app.yaml");
    private static final Principal ADA = Callers.administrator("ada");
    private static final WriteOptions OPTIONS = WriteOptions.because("");
    private static final String OLD = "fake: no\nrate: 0.50\nlist: [NO, SE]\nsize: 1\n";

    @AutoClose
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();

    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());

    @Test
    void newFile_isReadAsSpringReadsIt() {
        put(FILE, OLD);

        assertThat(deliver(FILE)).isEqualTo("fake: !!bool no\nrate: !!float 0.50\nlist: [!!bool NO, SE]\nsize: 1\n");
        assertThat(askDoctor()).isEmpty();
    }

    @Test
    void storedValue_keepsItsSpellingUntilAWriteChangesIt() {
        putBeforeUpgrade();
        assertThat(deliver(FILE)).isEqualTo(OLD);
        assertThat(askDoctor()).singleElement().asString().endsWith(": fake, rate, list[]");

        put(FILE, "list: [DK, NO, SE]\nadded: on\nrate: 0.50\nfake: no\n");
        assertThat(deliver(FILE)).isEqualTo("list: [DK, NO, SE]\nadded: !!bool on\nrate: 0.50\nfake: no\n");

        files.publisher().set(ADA, FILE, "fake", "yes", OPTIONS);
        files.publisher().set(ADA, FILE, "fake", "no", OPTIONS);
        assertThat(deliver(FILE)).endsWith("rate: 0.50\nfake: !!bool no\n");
        assertThat(askDoctor()).singleElement().asString().endsWith(": list[], rate");
    }

    @Test
    void conversion_leavesNothingForTheDoctor_andARollbackRestoresTheOldReading() {
        putBeforeUpgrade();

        put(
                FILE,
                SpringScalars.convert(Document.read("app.yaml", Bytes.utf8(OLD)))
                        .toUtf8());
        assertThat(deliver(FILE)).isEqualTo("fake: false\nrate: 0.5\nlist: [false, SE]\nsize: 1\n");
        assertThat(askDoctor()).isEmpty();

        files.publisher().rollback(ADA, FILE, 1, OPTIONS);
        files.publisher().set(ADA, FILE, "size", "2", OPTIONS);
        assertThat(deliver(FILE)).isEqualTo(OLD.replace("size: 1", "size: 2"));
    }

    @Test
    void rollback_keepsSpringsReading() {
        put(FILE, "fake: no\n");
        put(FILE, "fake: true\n");

        files.publisher().rollback(ADA, FILE, 1, OPTIONS);

        assertThat(deliver(FILE)).isEqualTo("fake: !!bool no\n");
    }

    @Test
    void newOverlayAndCanaryRule_keepTheReadingOfTheirInstances() {
        putBeforeUpgrade();
        Coordinate east = new Coordinate("prod", "orders", "east", "app.yaml");
        put(east, OLD + "own: on\n");
        GrayDraft rule = new GrayDraft("trial", new Audience(Set.of(), List.of(), Map.of(), 1_000), -1, "salt");
        new FileWriter(files.pipeline())
                .write(
                        new FileEdit.PutCanary(
                                FILE, ReleaseMetadata.ANY_BASE, rule, Bytes.utf8(OLD + "own: on\n"), null, null),
                        new ReleaseMetadata("ada", "", 1, ReleaseMetadata.ANY_BASE),
                        List.of(),
                        null);

        assertThat(deliver(east)).isEqualTo(OLD + "own: !!bool on\n");
        assertThat(deliver(FILE, readPointer(FILE).gray().get(0).release())).isEqualTo(OLD + "own: !!bool on\n");

        files.publisher().set(ADA, FILE, "fake", "off", OPTIONS);
        assertThat(deliver(FILE, readPointer(FILE).gray().get(0).release()))
                .isEqualTo(OLD.replace("no", "!!bool off") + "own: !!bool on\n");
    }

    @Test
    void likelyMistake_getsOneWarning_withoutItsValue() {
        String text = "country: NO\napi-version: 1.10\nzip: 01234\nopens: 22:30\n";
        String correct = "fake: no\nrate: 0.50\nfile-mode: 0644\nlocale: 'no'\nversion: 1.5\nzero: 0\n";

        assertThat(put(FILE, text + correct).list())
                .map(CodedWarning::message)
                .map(each ->
                        each.replace(" in orders/app.yaml", "").replace(" If it is a string, put it in quotes.", ""))
                .containsExactly(
                        "YAML reads country as the boolean false.",
                        "YAML reads api-version as a number, so it loses digits.",
                        "YAML reads zip as an octal number, because of its leading zero.",
                        "YAML reads opens as a number in base 60.");
        assertThat(put(FILE, text + correct + "size: 2\n").list()).isEmpty();
    }

    @Test
    void setOfACountryOrVersion_writesAString() {
        put(FILE, "version: 1.9\nrate: 1.5\ncountry: NO\n");

        files.publisher().set(ADA, FILE, "version", "1.10", OPTIONS);
        files.publisher().set(ADA, FILE, "rate", "1.10", OPTIONS);
        files.publisher().set(ADA, FILE, "country", "NO", OPTIONS);

        assertThat(deliver(FILE)).isEqualTo("version: \"1.10\"\nrate: !!float 1.10\ncountry: \"NO\"\n");
    }

    @Test
    void siblingsWithTheSameKey_areNoted_unlessTheyBelongToProfiles() {
        put(named("db-blue.yaml"), "url: dev\n");
        assertThat(put(named("db-pool.yaml"), "size: 1\n").listNotes()).isEmpty();
        assertThat(put(named("db-green.yaml"), "url: prod\n").listNotes())
                .singleElement()
                .asString()
                .contains("orders/db-green.yaml and db-blue.yaml both set url", "add db.yaml");
        put(named("db.yaml"), "a: 1\n");
        assertThat(put(named("db-red.yaml"), "url: test\n").listNotes()).isEmpty();
    }

    @Test
    void siblingOfAProfilesFile_isNoted_whenItIsCreatedOrGetsAKeyOfItsOwn() {
        put(named("application-green.yaml"), "a: 1\n");
        put(named("db-blue.yaml"), "url: dev\n");

        assertThat(put(named("db-green.yaml"), "url: prod\n").listNotes())
                .singleElement()
                .asString()
                .contains("loads orders/db-blue.yaml, also beside db-green.yaml", "add db.yaml");
        assertThat(put(named("db-blue.yaml"), "url: dev\ndrop: true\n").listNotes())
                .singleElement()
                .asString()
                .contains("gets drop from orders/db-blue.yaml, also beside db-green.yaml", "add db.yaml");
        assertThat(put(named("db-blue.yaml"), "url: other\ndrop: true\n").listNotes())
                .isEmpty();
        assertThat(put(named("db-green.yaml"), "url: prod\npool: 1\n").listNotes())
                .isEmpty();
        assertThat(put(named("db-blue.yaml"), "url: dev\ndrop: true\npool: 2\n").listNotes())
                .isEmpty();
        assertThat(put(named("db-red.yaml"), "seed: 1\n").listNotes())
                .singleElement()
                .asString()
                .contains("gets seed from orders/db-red.yaml, also beside db-green.yaml");
    }

    @Test
    void keyThatOnlyOneOfTwoClashingSiblingsGets_isNoted() {
        put(named("db-blue.yaml"), "url: dev\n");
        put(named("db-pool.yaml"), "size: 1\n");
        put(named("db-green.yaml"), "url: prod\n");

        assertThat(put(named("db-pool.yaml"), "size: 1\nidle: 1\n").listNotes()).isEmpty();
        assertThat(put(named("db-blue.yaml"), "url: dev\ndrop: true\n").listNotes())
                .singleElement()
                .asString()
                .contains("gets drop from orders/db-blue.yaml, also beside db-green.yaml");
    }

    @Test
    void siblingsThatReplaceEachOther_needNoNote() {
        put(named("db-dev.yaml"), "url: dev\n");

        assertThat(put(named("db-prod.yaml"), "url: prod\n").listNotes()).isEmpty();
        assertThat(put(named("db-dev.yaml"), "url: dev\ndrop: true\n").listNotes())
                .isEmpty();
    }

    private static Coordinate named(String file) {
        return new Coordinate("prod", "orders", "default", file);
    }

    private RequestWarnings put(Coordinate file, String text) {
        RequestWarnings warnings = new RequestWarnings();
        warnings.collect(() -> files.publisher().publish(ADA, file, Bytes.utf8(text), OPTIONS));
        return warnings;
    }

    /** Stores a release without a list of spellings, as release 8 did. */
    private void putBeforeUpgrade() {
        put(FILE, OLD);
        Bytes key = FileKeys.release(FILE, 1);
        StoredRelease release =
                StoredRelease.decode(store.one(key, ReadLevel.STALE).orElseThrow());
        Operation put = Operation.Put.of(key, release.withSpelled(null).encode());
        store.run(new Operation.Txn(List.of(), List.of(put), List.of()));
    }

    private List<String> askDoctor() {
        CurrentReleaseScan scan = KeptSpellings.createScan(store);
        scan.runRound();
        return scan.find(0).stream().map(each -> each.finding().what()).toList();
    }

    private Pointer readPointer(Coordinate file) {
        return Pointer.decode(store.one(FileKeys.pointer(file), ReadLevel.STALE).orElseThrow());
    }

    private String deliver(Coordinate file) {
        return deliver(file, readPointer(file).stable());
    }

    private String deliver(Coordinate file, long number) {
        StoredRelease stored = StoredRelease.decode(
                store.one(FileKeys.release(file, number), ReadLevel.STALE).orElseThrow());
        ParsedRelease parsed = ParsedRelease.of(file, readPointer(file), stored);
        assertThat(parsed.content().text()).isEqualTo(stored.release().text());
        return parsed.written().text().toUtf8();
    }
}
