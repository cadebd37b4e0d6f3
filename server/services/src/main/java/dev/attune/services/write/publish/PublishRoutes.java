package dev.attune.services.write.publish;

import static dev.attune.api.ApiValues.emptyToNull;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.drafts.KeyEditsRequest;
import dev.attune.api.drafts.MaskedDraft;
import dev.attune.api.files.FileRollbackPlan;
import dev.attune.api.files.PublishResponse;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.LiteralType;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.KeyEditRequests;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileRoutes;
import dev.attune.services.files.read.FileService;
import dev.attune.services.write.record.PublishResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The routes that write one file. */
public final class PublishRoutes implements Routes {
    private static final String FILE = FileRequests.FILE;
    private static final int LINE_LENGTH = 120;
    private static final String PROFILE = "edits the document of this Spring profile";
    private static final String ALL_OVERLAYS =
            "true to edit the key in every overlay of the file too, in the same write";

    private final PublishService publisher;
    private final FileService files;

    public PublishRoutes(PublishService publisher, FileService files) {
        this.publisher = publisher;
        this.files = files;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(WriteRequests.delivering(
                        WriteRequests.publishing(Route.put(FILE, Permission.PUBLISH, "putFile", this::put)))
                .query("format", "also sets the format of the file: properties, yaml, json, toml, xml, text or binary")
                .body(FileService.TEXT_BYTES_MAX)
                .needs(Verb.EDIT, Verb.RELEASE)
                .accepts("application/octet-stream")
                .summary("Release the body as the file's text. If-Match: the release you edited."));
        table.add(WriteRequests.delivering(WriteRequests.publishing(
                        Route.put(FILE + "/keys/{key*}", Permission.PUBLISH, "setKey", this::setKey)))
                .query("type", "string, number, boolean, null, date or list; that of the old value when absent")
                .query("profile", PROFILE)
                .query("allOverlays", ALL_OVERLAYS)
                .body(FileService.TEXT_BYTES_MAX)
                .needs(Verb.EDIT, Verb.RELEASE)
                .accepts("text/plain")
                .summary("Set one key to the body and release the text; order and comments stay."));
        table.add(WriteRequests.delivering(WriteRequests.publishing(
                        Route.delete(FILE + "/keys/{key*}", Permission.PUBLISH, "removeKey", this::removeKey)))
                .query("profile", PROFILE)
                .query("allOverlays", ALL_OVERLAYS)
                .needs(Verb.EDIT, Verb.RELEASE)
                .summary("Remove one key and release the text."));
        table.add(WriteRequests.delivering(WriteRequests.publishing(
                        Route.post(FILE + "/keys", Permission.PUBLISH, "editKeys", this::editKeys)))
                .query("allOverlays", ALL_OVERLAYS)
                .body(FileService.TEXT_BYTES_MAX)
                .needs(Verb.EDIT, Verb.RELEASE)
                .accepts(KeyEditsRequest.class)
                .summary("Set or remove several keys in one write."));
        table.add(FileRequests.onFile(
                        Route.post(FILE + "/draft/masked", Permission.PUBLISH, "maskDraft", this::maskDraft))
                .body(FileService.TEXT_BYTES_MAX)
                .needs(Verb.EDIT)
                .accepts("application/octet-stream")
                .returns(200, MaskedDraft.class)
                .summary("Hides the values of a content that its release would encrypt. Releases nothing."));
        table.add(WriteRequests.delivering(WriteRequests.publishing(
                        Route.post(FILE + "/rollback", Permission.PUBLISH, "rollbackFile", this::rollback)))
                .query("to", "number of the release whose text becomes current again")
                .query("force", "true to undo although an imported file was deleted")
                .needs(Verb.ROLLBACK)
                .summary("Make a new release with the text of an earlier one."));
        table.add(FileRequests.onFile(
                        Route.get(FILE + "/rollback", Permission.PUBLISH, "previewFileRollback", this::planRollback))
                .query("to", "number of the release whose text would become current again")
                .needs(Verb.ROLLBACK)
                .returns(200, FileRollbackPlan.class)
                .summary("Whether approvals or a freeze apply to an undo in the file."));
        table.add(WriteRequests.delivering(
                        WriteRequests.withReason(Route.delete(FILE, Permission.PUBLISH, "deleteFile", this::delete)))
                .query("force", "true to delete it also when other files import it or use it as their schema")
                .needs(Verb.EDIT, Verb.RELEASE)
                .returns(202)
                .returns(204)
                .summary("Delete the file; its releases stay and any can be restored."));
    }

    private Reply put(Request request) {
        Format format = request.query("format")
                .map(word -> FileRequests.checked(() -> Format.parse(word)))
                .orElse(null);

        WriteOptions options = WriteRequests.readWithStrategy(request, files);
        PublishResult done = publisher.publish(
                request.principal(), FileRequests.coordinate(request), request.body(), options.withFormat(format));
        publisher.checkContent(request.principal(), FileRequests.coordinate(request), done);
        return published(done, WriteRequests.warnOfJoinedLines(request));
    }

    private Reply setKey(Request request) {
        String value = Documents.decode(request.body());
        PublishResult done = write(request, List.of(readKeyEdit(request, value)));
        publisher.checkContent(request.principal(), FileRequests.coordinate(request), done);
        // Most values are one line. A long one may be a certificate whose lines were joined.
        return published(
                done,
                WriteRequests.warnOfJoinedLines(request)
                        .filter(warning -> value.length() > LINE_LENGTH || value.contains("-----BEGIN")));
    }

    private Reply editKeys(Request request) {
        List<KeyEdit> keys =
                KeyEditRequests.toEdits(request.json(KeyEditsRequest.class).edits());
        if (keys.isEmpty()) throw FileRequests.invalid("edits: 0 (expected: >= 1)");
        PublishResult done = write(request, keys);
        publisher.checkContent(request.principal(), FileRequests.coordinate(request), done);
        return published(done);
    }

    private PublishResult write(Request request, List<KeyEdit> keys) {
        WriteOptions options = WriteRequests.readWithStrategy(request, files);
        Coordinate file = FileRequests.coordinate(request);

        return request.queryFlag("allOverlays")
                ? publisher.editKeysInAllOverlays(request.principal(), file, keys, options)
                : publisher.editKeys(request.principal(), file, keys, options);
    }

    private static KeyEdit readKeyEdit(Request request, @Nullable String value) {
        LiteralType type = value == null
                ? null
                : request.query("type")
                        .map(word -> FileRequests.checked(() -> LiteralType.parse(word)))
                        .orElse(null);
        return new KeyEdit(
                request.path("key"), value, type, request.query("profile").orElse(null));
    }

    private Reply removeKey(Request request) {
        return published(write(request, List.of(readKeyEdit(request, null))));
    }

    private Reply maskDraft(Request request) {
        Optional<String> text =
                publisher.maskNewSecrets(request.principal(), FileRequests.coordinate(request), request.body());
        return Reply.json(200, new MaskedDraft(text.orElse(null)));
    }

    private static long readTarget(Request request) {
        long to = request.queryLong("to", 0);
        if (to < 1) throw FileRequests.invalid("to: missing (expected: the number of a release)");
        return to;
    }

    private Reply planRollback(Request request) {
        return Reply.json(
                200,
                publisher.planRollback(request.principal(), FileRequests.coordinate(request), readTarget(request)));
    }

    private Reply rollback(Request request) {
        long to = readTarget(request);
        Coordinate file = FileRequests.coordinate(request);
        WriteOptions options = WriteRequests.readWithStrategy(request, files);
        PublishResult done = publisher.rollback(request.principal(), file, to, FileRequests.force(request), options);
        publisher.checkContent(request.principal(), file, done);
        return published(done);
    }

    private Reply delete(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        boolean force = FileRequests.force(request);
        PublishResult done =
                publisher.delete(request.principal(), file, force, WriteRequests.readWithStrategy(request, files));
        return done.delivery()
                .addTo(Reply.empty(done.delivery().toHttpStatus(204)).revision(done.revision()));
    }

    static Reply published(PublishResult done) {
        return published(done, Optional.empty());
    }

    private static Reply published(PublishResult done, Optional<String> warning) {
        var body = new PublishResponse(
                FileJson.release(done.release()),
                done.created(),
                FileJson.tunedValues(done.tuned()),
                warning.orElse(null),
                emptyToNull(done.unresolved()));
        int status = done.created() ? 201 : 200;
        Reply reply = Reply.json(done.delivery().toHttpStatus(status), body)
                .header("ETag", FileRoutes.etag(done.release()))
                .revision(done.revision());
        return done.delivery().addTo(reply);
    }
}
