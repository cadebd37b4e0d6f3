package dev.attune.services.write.effect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.instance.FileUse;
import dev.attune.config.record.Records;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Only {@code payments} needs approvals, unless a test says otherwise. A path is {@code application[/overlay]/file}. */
final class RequiredApprovalsTest {
    private static final Principal ADMIN = new Principal("ada", Optional.of(Role.ADMIN), "");
    private static final String LIMITS = "shared/limits.yaml";
    private static final String IMPORT = "attune.import: shared/limits.yaml\n";
    private static final String FLAG =
            "\"%s\": {\"state\": \"ENABLED\", \"variants\": {\"on\": true, \"off\": false}, \"defaultVariant\": \"%s\"}";

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());
    private EnvironmentSettings rules = EnvironmentSettings.NONE.withApprovals("payments", 2);

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void indirectImport_counts_unlessAFileOnTheWayOverridesTheKey() {
        share(LIMITS, "a: 1\nb: 1\n");
        share("team/base.yaml", IMPORT + "b: 2\n");
        put("payments/app.yaml", "attune.import: team/base.yaml\n");

        assertThat(count(LIMITS, "a: 9\nb: 1\n")).isEqualTo(2);
        assertThat(count(LIMITS, "a: 1\nb: 1\nc: 1\n")).isEqualTo(2);
        assertThat(count(LIMITS, "# Why.\nb: 9\na: 1\n")).isZero();
    }

    @Test
    void filesOfOneWrite_countTogether() {
        share(LIMITS, "a: 1\n");
        share("team/base.yaml", IMPORT + "a: 1\n");
        put("payments/app.yaml", "attune.import: team/base.yaml\n");

        assertThat(count(LIMITS, "a: 9\n")).isZero();
        assertThat(count("team/base.yaml", IMPORT)).isZero();
        assertThat(count(LIMITS, "a: 9\n", "team/base.yaml", IMPORT)).isEqualTo(2);
    }

    @Test
    void privateFile_countsOnceAPublicFilePassesItOn() {
        share(LIMITS, "a: 1\n");
        put("payments/app.yaml", IMPORT);
        put("shared/inner.yaml", "b: 1\n");
        assertThat(count("shared/inner.yaml", "b: 9\n")).isZero();

        put(LIMITS, "attune.import: shared/inner.yaml\na: 1\n");
        assertThat(count("shared/inner.yaml", "b: 9\n")).isEqualTo(2);
    }

    @Test
    void overlay_countsForTheInstancesThatGetIt() {
        share(LIMITS, "a: 1\n");
        put("payments/app.yaml", IMPORT);
        put("payments/east/app.yaml", IMPORT + "a: 5\n");

        assertThat(count("shared/east/limits.yaml", "a: 9\n")).isZero();
        assertThat(count("shared/west/limits.yaml", "a: 1\n")).isZero();
        assertThat(count("shared/west/limits.yaml", "a: 9\n")).isEqualTo(2);
    }

    @Test
    void keyOfASpringProfile_counts() {
        String profile = "a: 1\n---\nspring.config.activate.on-profile: eu\nb: ";
        share(LIMITS, profile + "1\n");
        put("payments/app.yaml", IMPORT);

        assertThat(count(LIMITS, "# Why.\n" + profile + "1\n")).isZero();
        assertThat(count(LIMITS, profile + "9\n")).isEqualTo(2);
    }

    @Test
    void comment_countsIfItsReleaseGivesAReferenceANewValue() {
        String content = "a: ${db/hosts.yaml#host}\n";
        share("db/hosts.yaml", "host: one\n");
        share(LIMITS, content);
        put("payments/app.yaml", IMPORT);

        assertThat(count(LIMITS, "# Why.\n" + content)).isZero();
        assertThat(count("db/hosts.yaml", "host: two\n")).isZero();
        assertThat(count("db/hosts.yaml", "host: two\n", LIMITS, "# Why.\n" + content))
                .isEqualTo(2);
        put("db/hosts.yaml", "host: two\n");
        assertThat(count(LIMITS, "# Why.\n" + content)).isEqualTo(2);
    }

    @Test
    void contentThatCannotBeCompared_counts() {
        share(LIMITS, "a: 1\n");
        put("payments/app.yaml", IMPORT);

        assertThat(count(LIMITS, "attune.import: not//a name\na: 1\n")).isEqualTo(2);
    }

    @Test
    void fileOfANacosGroup_countsForItsRecordedReader() {
        put("group/db.yaml", "a: 1\n");
        assertThat(count("group/db.yaml", "a: 9\n")).isZero();

        recordUse("group", "db.yaml");
        assertThat(count("group/db.yaml", "a: 9\n")).isEqualTo(2);
        assertThat(count("group/db.yaml", "# Why.\na: 1\n")).isZero();
    }

    @Test
    void sharedFlag_countsForItsReader_unlessThatHasItsOwn() {
        String flags = "{\"flags\": {" + FLAG + ", " + FLAG + "}}";
        put("flags/flags.json", flags.formatted("sale", "on", "own", "on"));
        put("payments/flags.json", "{\"flags\": {" + FLAG.formatted("own", "on") + "}}");
        assertThat(count("flags/flags.json", flags.formatted("sale", "off", "own", "on")))
                .isZero();

        recordUse("flags", "flags.json");
        assertThat(count("flags/flags.json", flags.formatted("sale", "off", "own", "on")))
                .isEqualTo(2);
        assertThat(count("flags/flags.json", flags.formatted("sale", "on", "own", "off")))
                .isZero();
    }

    @Test
    void strictestImporter_isNamed_alsoIfOnlyTheOwnerIsExempt() {
        rules = new EnvironmentSettings(1, List.of(), 0, 0)
                .withApprovals("shared", 0)
                .withApprovals("payments", 2);
        share(LIMITS, "a: 1\nb: 1\n");
        put("payments/app.yaml", IMPORT + "b: 5\n");
        put("mail/app.yaml", IMPORT);

        for (String key : List.of("a", "b"))
            assertThat(find(List.of("shared"), view -> List.of(new ChangedFile.Key(read(view, LIMITS), key))))
                    .isEqualTo(new RequiredApprovals(
                            key.equals("a") ? 2 : 1,
                            new RequiredApprovals.Reader(key.equals("a") ? "payments" : "mail", locate(LIMITS))));
    }

    @Test
    void withoutAStricterApplication_theEffectIsNotComputed() {
        for (EnvironmentSettings each : List.of(EnvironmentSettings.NONE, rules, rules.withApprovals("mail", 1)))
            assertThat(RequiredApprovals.find(each, List.of("payments"), () -> {
                        throw new AssertionError("computed");
                    }))
                    .isEqualTo(new RequiredApprovals(each.approvalsOf("payments"), null));
    }

    /** Returns the approvals of one write of these paths, each followed by its content. */
    private int count(String... pathsAndContents) {
        List<Integer> starts = IntStream.range(0, pathsAndContents.length / 2)
                .mapToObj(i -> 2 * i)
                .toList();
        return find(
                        starts.stream()
                                .map(i -> locate(pathsAndContents[i]).application())
                                .toList(),
                        view -> starts.stream()
                                .<ChangedFile>map(i -> {
                                    FileSnapshot stored = read(view, pathsAndContents[i]);
                                    return new ChangedFile.Content(
                                            stored,
                                            stored.format(),
                                            Bytes.utf8(pathsAndContents[i + 1]),
                                            true,
                                            List.of());
                                })
                                .toList())
                .count();
    }

    private RequiredApprovals find(List<String> owners, Function<StoreView, List<ChangedFile>> changes) {
        return new Transactions(new KeyspaceClient(keyspace))
                .run(view -> RequiredApprovals.find(rules, owners, () -> changes.apply(view)));
    }

    private static FileSnapshot read(StoreView view, String path) {
        return FileSnapshot.read(view, new FileSnapshot.SettingsCache(), locate(path));
    }

    private static Coordinate locate(String path) {
        String[] parts = path.split("/", -1);
        return new Coordinate("prod", parts[0], parts.length == 3 ? parts[1] : "default", parts[parts.length - 1]);
    }

    private void put(String path, String content) {
        files.publisher().publish(ADMIN, locate(path), Bytes.utf8(content), WriteOptions.because(""));
    }

    private void share(String path, String content) {
        Coordinate file = locate(path);
        put(path, content);
        store(
                FileSettings.key("prod", file.application(), file.file()),
                new FileSettings(true, "", List.of(), "").encode());
    }

    private void recordUse(String owner, String file) {
        FileUse use = new FileUse("prod", owner, file, "payments", "");
        store(use.key(), Records.write(new FileUse.Stored(use, 1)));
    }

    private void store(Bytes key, Bytes value) {
        keyspace.write(new Command.Mutate(null, Operation.Put.of(key, value))).join();
    }
}
