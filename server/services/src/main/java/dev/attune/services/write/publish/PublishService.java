package dev.attune.services.write.publish;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.files.FileRollbackPlan;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.imports.StaleReferences;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.CheckResult;
import dev.attune.services.write.effect.MissedVersion;
import dev.attune.services.write.record.PublishResult;
import dev.attune.services.write.undo.RollbackIntent;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one file for a caller: it checks the permissions, and hands one edit to the {@link WritePipeline}. Thread-safe; blocks.
 *
 * <p>A write fails with {@code CONFLICT} if its base is not current, with {@code INVALID_ARGUMENT} or {@code TOO_LARGE} for an invalid content, and
 * with {@code FAILED_PRECONDITION} if the environment does not allow it now, or an instance rejects it. After {@code OUTCOME_UNKNOWN}, it can be retried.
 */
public final class PublishService {
    private final KeyspaceClient store;
    private final WritePipeline pipeline;
    private final FileWriter writer;
    private final DryRuns dryRuns;
    private final BatchQueries queries;
    private final FileService files;
    private final Secrets secrets;
    private final Clock clock;

    public PublishService(
            KeyspaceClient store,
            WritePipeline pipeline,
            FileWriter writer,
            FileService files,
            Secrets secrets,
            Clock clock) {
        this.store = store;
        this.pipeline = pipeline;
        this.writer = writer;
        this.dryRuns = new DryRuns(pipeline);
        this.queries = new BatchQueries(pipeline);
        this.files = files;
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Releases a whole content. */
    public PublishResult publish(Principal caller, Coordinate file, Bytes content, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        return writer.write(
                toEdit(file, content, options),
                toMetadata(caller, file, options),
                options.attached(),
                options.strategy());
    }

    private static FileEdit toEdit(Coordinate file, Bytes content, WriteOptions options) {
        return new FileEdit.Put(file, options.baseRelease(), content, options.format(), options.servedType());
    }

    private ReleaseMetadata toMetadata(Principal caller, Coordinate file, WriteOptions options) {
        return options.toMetadata(caller, file, clock)
                .withMayReadSecrets(caller.rights().allows(Verb.READ_SECRET, file));
    }

    /** Sets one key, or removes it if the value is null. */
    public PublishResult set(
            Principal caller, Coordinate file, String key, @Nullable String value, WriteOptions options) {
        return editKeys(caller, file, List.of(new KeyEdit(key, value, null, null)), options);
    }

    /** Sets or removes keys in one write. */
    public PublishResult editKeys(Principal caller, Coordinate file, List<KeyEdit> keys, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        return write(caller, new FileEdit.EditKeys(file, options.baseRelease(), keys), options);
    }

    /** Sets or removes keys in a default file and in all its overlays. */
    PublishResult editKeysInAllOverlays(Principal caller, Coordinate file, List<KeyEdit> keys, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        ReleaseMetadata metadata = options.toMetadata(caller, file, clock);
        return writer.writeWithOverlays(
                new FileEdit.EditKeys(file, options.baseRelease(), keys), metadata, options.strategy(), each -> {
                    caller.require(each, Verb.EDIT, Verb.RELEASE);
                    if (metadata.has(Exemption.EMERGENCY)) caller.require(each, Verb.EMERGENCY);
                });
    }

    /** Returns the overlays and canary rules that a release of this content would miss. */
    public List<MissedVersion> previewMissed(Principal caller, Coordinate file, Bytes content) {
        caller.require(file, Verb.READ);
        return dryRuns.previewMissed(file, content, each -> caller.rights().allows(Verb.READ, each));
    }

    /** Makes a new release with the content of an earlier one. Fails with {@code NOT_FOUND} if there is no such release. */
    public PublishResult rollback(Principal caller, Coordinate file, long number, WriteOptions options) {
        return rollback(caller, file, number, false, options);
    }

    /** @param force also if a file that the release imports was deleted */
    PublishResult rollback(Principal caller, Coordinate file, long number, boolean force, WriteOptions options) {
        caller.require(file, Verb.ROLLBACK);
        return write(
                caller,
                new FileEdit.RollBack(file, options.baseRelease(), number, new RollbackIntent.ToRelease(), force),
                options);
    }

    /**
     * Deletes a file and keeps its releases.
     *
     * @param force also if other files import it, which then lose its keys
     */
    public PublishResult delete(Principal caller, Coordinate file, boolean force, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        return write(caller, new FileEdit.Delete(file, options.baseRelease(), force), options);
    }

    private PublishResult write(Principal caller, FileEdit edit, WriteOptions options) {
        return writer.write(
                edit, options.toMetadata(caller, edit.file(), clock), options.attached(), options.strategy());
    }

    /** Returns what releasing a content would do; see {@link DryRuns#preview}. */
    public CheckResult check(Principal caller, Coordinate file, Bytes content, long base) {
        caller.require(file, Verb.EDIT);
        return dryRuns.preview(file, content, base, WriteOptions.because("").toMetadata(caller, file, clock));
    }

    /** See {@link DryRuns#maskNewSecrets}. */
    Optional<String> maskNewSecrets(Principal caller, Coordinate file, Bytes content) {
        caller.require(file, Verb.EDIT);
        return dryRuns.maskNewSecrets(file, content, WriteOptions.because("").toMetadata(caller, file, clock));
    }

    /** Returns whether approvals or a freeze apply to a rollback. */
    public FileRollbackPlan planRollback(Principal caller, Coordinate file, long number) {
        caller.require(file, Verb.ROLLBACK);
        Batch batch = Batch.ofOne(
                new FileEdit.RollBack(file, ReleaseMetadata.ANY_BASE, number, new RollbackIntent.ToRelease(), true),
                WriteOptions.because("").toMetadata(caller, file, clock),
                Clearance.ROLLOUT);
        return new Transactions(store).run(view -> new FileRollbackPlan(queries.findRestriction(view, batch)));
    }

    /** Notes the files whose references still have a secret that this release has replaced. */
    public void checkContent(Principal caller, Coordinate file, PublishResult done) {
        caller.require(Permission.KNOWN);
        if (!done.created() || !SecretSyntax.mayHaveEncrypted(done.release().text())) return;
        Release release = done.release();
        StaleReferences.describe(store, caller, file, release.parent(), release.number())
                .ifPresent(RequestWarnings::addNote);
    }

    /**
     * Encrypts the secrets of an application again with the node's first key, in the files that the caller administers. Returns the new releases.
     *
     * @param credentials whether to encrypt the plaintext credentials instead
     */
    public Map<Coordinate, Long> rotate(
            Principal caller, String environment, String application, boolean credentials, WriteOptions options) {
        Map<Coordinate, Long> made = new LinkedHashMap<>();
        for (FileListing.Entry each : listAdministered(caller, environment, application)) {
            PublishResult result = write(caller, new FileEdit.Reencrypt(each.file(), credentials), options);
            if (result.created()) made.put(each.file(), result.release().number());
        }
        return made;
    }

    /** Passes what {@link #rotate} would release to {@code sink}, one file at a time, and writes nothing. */
    public void planRotation(
            Principal caller,
            String environment,
            String application,
            boolean credentials,
            Consumer<ReencryptedFile> sink) {
        for (FileListing.Entry each : listAdministered(caller, environment, application)) {
            Release current = files.read(caller, each.file(), each.pointer().stable(), ReadLevel.STALE)
                    .release();
            Bytes content = credentials
                    ? new EditResolver(pipeline).encryptCredentials(each.file())
                    : secrets.reencrypt(each.file(), current.text());
            if (!content.equals(current.text()))
                sink.accept(new ReencryptedFile(each.file(), current.number(), content));
        }
    }

    private List<FileListing.Entry> listAdministered(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.ADMIN), environment, application, "");
        return files.list(caller, environment, application, ReadLevel.LINEARIZABLE).files().stream()
                .filter(each -> caller.rights().allows(Verb.ADMIN, each.file()))
                .toList();
    }
}
