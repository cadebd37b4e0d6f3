package dev.attune.services.write.publish;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.Pointer;
import dev.attune.http.Preconditions;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PublishResult;
import java.time.Clock;
import java.util.List;

/** Edits the canary rules of a file for a caller. It fails like {@link PublishService}. Thread-safe; blocks. */
public final class CanaryService {
    private final WritePipeline pipeline;
    private final FileWriter writer;
    private final Clock clock;

    public CanaryService(WritePipeline pipeline, FileWriter writer, Clock clock) {
        this.pipeline = pipeline;
        this.writer = writer;
        this.clock = clock;
    }

    /** Releases a content to the instances of a rule only. A rule with the same name is replaced. */
    public PublishResult put(Principal caller, Coordinate file, GrayDraft rule, Bytes content, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        pipeline.rules().checkAudience(caller, file.environment(), rule.audience());
        return write(
                caller,
                new FileEdit.PutCanary(file, options.baseRelease(), rule, content, options.servedType(), null),
                options);
    }

    /** Changes which instances a rule selects. */
    public DeliveryStatus setAudience(Principal caller, Coordinate file, GrayDraft rule, WriteOptions options) {
        caller.require(file, Verb.EDIT, Verb.RELEASE);
        pipeline.rules().checkAudience(caller, file.environment(), rule.audience());
        return write(caller, new FileEdit.SetCanaryAudience(file, rule), options)
                .delivery();
    }

    /** Removes a rule. */
    public DeliveryStatus drop(Principal caller, Coordinate file, String rule, WriteOptions options) {
        caller.require(file, Verb.RELEASE);
        return write(caller, new FileEdit.DropCanary(file, rule), options).delivery();
    }

    /**
     * Gives the release of a rule to all instances, after their vote.
     *
     * @param force without a vote, and also if that undoes releases that were made after the rule was set
     */
    public DeliveryStatus release(Principal caller, Coordinate file, String rule, boolean force, WriteOptions options) {
        caller.require(file, Verb.RELEASE);
        return write(caller, new FileEdit.ReleaseCanary(file, rule, force, null), options)
                .delivery();
    }

    private PublishResult write(Principal caller, FileEdit edit, WriteOptions options) {
        boolean mayReadSecrets =
                edit instanceof FileEdit.PutCanary && caller.rights().allows(Verb.READ_SECRET, edit.file());
        return writer.writeIf(
                file -> Preconditions.requireIfNamed(
                        file.pointer().map(CanaryService::tagOf).orElse("")),
                edit,
                options.toMetadata(caller, edit.file(), clock).withMayReadSecrets(mayReadSecrets),
                options.strategy());
    }

    /** Returns one tag for all rules and the current release, on which their order and their contents depend. */
    static String tagOf(Pointer pointer) {
        return EditedValue.tagOf(List.of(pointer.stable(), pointer.gray()));
    }
}
