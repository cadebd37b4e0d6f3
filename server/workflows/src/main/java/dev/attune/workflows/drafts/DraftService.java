package dev.attune.workflows.drafts;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.drafts.DraftDiffResponse;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.DraftResponse;
import dev.attune.api.drafts.FlagDraftRequest;
import dev.attune.api.drafts.FlagDraftResponse;
import dev.attune.api.drafts.PolicyDraftRequest;
import dev.attune.api.drafts.PolicyDraftResponse;
import dev.attune.config.diff.FlagDiff;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.KeyOutline;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FilePlanner;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.KeyEditRequests;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.plan.InheritedLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies edits to a caller's content and lists its keys. It never decrypts a secret. Thread-safe; blocks. */
public final class DraftService {

    private static final FilePlanner LIMITS = new FilePlanner(FileService.TEXT_BYTES_MAX);

    private final FileService files;
    private final Transactions transactions;

    public DraftService(KeyspaceClient store, FileService files) {
        this.transactions = new Transactions(store);
        this.files = files;
    }

    /** Returns the keys after the edits, and with the new content if the request has edits. */
    public DraftResponse edit(Principal caller, Coordinate file, DraftRequest request) {
        caller.require(file, Verb.READ);
        List<KeyEdit> edits = KeyEditRequests.toEdits(request.edits());
        String word = request.format();
        Format format = word == null
                ? files.nextFormat(caller, file)
                : FileRequests.checked(() -> Format.parse(word)).requireAllowedFor(file.file());
        Bytes content = readContent(caller, file, FileRequests.decodeContent(request.text(), request.base64()));
        LIMITS.requireSize(content);
        KeyEdits.requireAffordable(
                edits.size(),
                content.size()
                        + edits.stream()
                                .mapToLong(
                                        each -> ApiValues.orEmpty(each.value()).length())
                                .sum());
        // A content that starts with the mark is encrypted as a whole at its release.
        Document document = Document.read(
                file.file(),
                content.toUtf8().startsWith(SecretSyntax.MARK) ? Format.TEXT : format,
                content,
                NodeLimits.parsing());
        for (KeyEdit each : edits) {
            document = SecretMarks.applyKeepingSecret(copyInheritedList(caller, file, document, each), each);
            LIMITS.requireSize(document.bytes());
        }
        List<DraftResponse.Key> keys =
                KeyOutline.of(document).stream().map(DraftService::toKey).toList();
        return request.edits() == null
                ? new DraftResponse(format.word(), null, null, keys)
                : new DraftResponse(
                        format.word(),
                        TextFile.shown(document.bytes()),
                        FileJson.encodeUnlessUtf8(document.bytes()),
                        keys);
    }

    /** A caller who may only read the file must not learn the values of other files. */
    private Document copyInheritedList(Principal caller, Coordinate file, Document content, KeyEdit edit) {
        if (InheritedLists.findList(edit.key()).isEmpty() || !caller.rights().allows(Verb.EDIT, file)) return content;
        return transactions.run(view -> InheritedLists.copyInto(
                FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file), content, edit));
    }

    /** Returns the keys in which a content differs from a release. Unlike a check, this needs no permission to edit. */
    DraftDiffResponse compare(Principal caller, Coordinate file, long base, DraftRequest request) {
        caller.require(file, Verb.READ);
        Bytes content = readContent(caller, file, FileRequests.decodeContent(request.text(), request.base64()));
        LIMITS.requireSize(content);
        FileView before = files.read(caller, file, base, ReadLevel.LINEARIZABLE);
        Format format = files.nextFormat(caller, file);
        List<KeyDiff.Entry> keys = new ArrayList<>(KeyDiff.between(
                before.keys(file.file()).orElse(Map.of()),
                Documents.findKeys(file.file(), format, content, NodeLimits.parsing())
                        .orElse(Map.of())));
        keys.addAll(
                KeyDiff.betweenProfiles(file.file(), format, before.release().text(), content, NodeLimits.parsing()));
        FlagDiff flags = new FlagDiff(file.file(), before.release().text(), content, NodeLimits.parsing());
        return new DraftDiffResponse(FileJson.changedKeys(flags.summarize(keys).stream()
                .map(key -> Secrets.maskValues(file.file(), key))
                .toList()));
    }

    /** Edits the flags in a content, and describes them. */
    FlagDraftResponse editFlags(Principal caller, Coordinate file, FlagDraftRequest request) {
        caller.require(file, Verb.READ);
        List<FlagDraftRequest.Edit> edits = ApiValues.orEmpty(request.edits());
        KeyEditRequests.requireFew(edits.size());
        long added = edits.stream().mapToLong(each -> each.toString().length()).sum();
        Bytes content = readContent(caller, file, FileRequests.decodeContent(request.text(), request.base64()));
        LIMITS.requireSize(content);
        KeyEdits.requireAffordable(edits.size(), content.size() + added);
        Optional<FlagFile> flags = content.isEmpty() || !edits.isEmpty()
                ? Optional.of(FlagFile.parse(content, NodeLimits.parsing()))
                : FlagFile.of(Document.storedOrBinary(FlagSources.FILE, Format.JSON, content, NodeLimits.parsing()));
        for (FlagDraftRequest.Edit each : edits) {
            LIMITS.requireSize(Bytes.utf8(each.toString()));
            flags = flags.map(before -> FlagDrafts.apply(before, each));
            content = flags.orElseThrow().document().bytes();
            LIMITS.requireSize(content);
        }
        return new FlagDraftResponse(
                TextFile.shown(content),
                FileJson.encodeUnlessUtf8(content),
                flags.map(FlagDrafts::describe).orElse(null));
    }

    /** Sets the mode of one policy in the content of a policy file. */
    PolicyDraftResponse editPolicy(Principal caller, Coordinate file, PolicyDraftRequest request) {
        caller.require(file, Verb.READ);
        String text = ApiValues.orEmpty(request.text());
        String mode = ApiValues.orEmpty(request.mode());
        LIMITS.requireSize(Bytes.utf8(text + mode));
        return new PolicyDraftResponse(PolicyModeEditor.setMode(text, ApiValues.orEmpty(request.policy()), mode));
    }

    private Bytes readContent(Principal caller, Coordinate file, @Nullable Bytes given) {
        if (given != null) return given;
        return files.read(caller, file, ReadLevel.LINEARIZABLE).release().text();
    }

    private static DraftResponse.Key toKey(KeyOutline.Entry entry) {
        boolean secret = SecretMarks.isSecret(entry.value());
        return new DraftResponse.Key(
                entry.key(),
                secret ? SecretSyntax.MASK : entry.value(),
                entry.type().word(),
                secret,
                SecretSyntax.hasUnset(entry.value()) ? true : null,
                entry.comment(),
                entry.profile(),
                entry.start().line(),
                entry.start().column(),
                entry.end().line(),
                entry.end().column());
    }
}
