package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.DraftResponse;
import dev.attune.api.files.CheckResponse;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the edits of a change request. Each reads its base release first, so a concurrent release causes a conflict.
 *
 * @param plaintext whether an unmarked value stays in plaintext although it replaces a secret
 */
public record ChangeEdits(ApiClient client, boolean plaintext) {
    /** Returns an edit that replaces or creates a file, and keeps its tuned values. */
    public ChangeRequest.Edit put(Coordinate file, byte[] content) {
        long base = readBase(file);
        return toEdit(file, base, base == 0 ? content : keepTunedValues(file, content));
    }

    /** Returns an edit with exactly this content; null deletes the file. */
    public ChangeRequest.Edit replace(Coordinate file, byte @Nullable [] content) {
        return toEdit(file, readBase(file), content);
    }

    /** Returns an edit that names its keys, so that a value which a policy has set already becomes the declared one. */
    public ChangeRequest.Edit editKeys(Coordinate file, List<DraftRequest.Edit> keys) {
        long base = readBase(file);
        var request = ApiRequest.json(
                "POST", ApiPath.file(file).resolve("draft", "edit"), new DraftRequest(null, null, null, keys));
        DraftResponse draft = client.call(request, DraftResponse.class).body();
        ChangeRequest.Edit edit = toEdit(
                file,
                base,
                draft.base64() == null
                        ? Objects.requireNonNull(draft.text()).getBytes(StandardCharsets.UTF_8)
                        : Base64.getDecoder().decode(draft.base64()));
        return edit.declaring(keys.stream()
                .filter(each -> each.profile() == null)
                .map(DraftRequest.Edit::key)
                .toList());
    }

    /** Returns the edit of a default file, followed by edits that change the same keys in its overlays. */
    public List<ChangeRequest.Edit> withOverlays(Coordinate file, ChangeRequest.Edit edit) {
        if (!file.cluster().equals(Coordinate.DEFAULT_CLUSTER))
            throw new IllegalArgumentException(
                    file + " is in an overlay (expected: the default file, to write all overlays)");
        byte[] content = edit.base64() == null
                ? Objects.requireNonNull(edit.text()).getBytes(StandardCharsets.UTF_8)
                : Base64.getDecoder().decode(edit.base64());
        CheckResponse check = client.call(
                        ApiRequest.raw(
                                "POST", ApiPath.file(file).resolve("check").flag("missed", true), content),
                        CheckResponse.class)
                .body();
        if (check.summary().valid() && check.keys().isEmpty())
            throw new IllegalArgumentException(
                    "the default file has this value already (expected: --overlay NAME, to submit the change of an overlay)");
        List<ChangeRequest.Edit> edits = new ArrayList<>(List.of(edit));
        for (CheckResponse.Missed each : ApiValues.orEmpty(check.missed())) {
            if (each.cluster().equals(file.cluster())) continue;
            if (each.base64() == null)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The key cannot be changed in overlay " + each.cluster() + ". Edit that file.");
            edits.add(toEdit(
                    new Coordinate(file.environment(), file.application(), each.cluster(), file.file()),
                    each.release(),
                    Base64.getDecoder().decode(each.base64())));
        }
        return edits;
    }

    /** A change names its base release and is released as written, so the tuned values must be in its content. */
    private byte[] keepTunedValues(Coordinate file, byte[] text) {
        var entry = new ImportCheckRequest.Entry(
                file.application(),
                file.cluster(),
                file.file(),
                Base64.getEncoder().encodeToString(text),
                null,
                null);
        var request = ApiRequest.json(
                "POST",
                ApiPath.environment(file.environment()).resolve("import", "check"),
                new ImportCheckRequest(null, List.of(entry)));
        var checked =
                client.call(request, ImportCheckResponse.class).body().files().get(0);
        return checked.tuned() == null ? text : Base64.getDecoder().decode(Objects.requireNonNull(checked.base64()));
    }

    private ChangeRequest.Edit toEdit(Coordinate file, long base, byte @Nullable [] bytes) {
        EncodedContent content = EncodedContent.of(bytes);
        return new ChangeRequest.Edit(
                file.application(),
                file.cluster(),
                file.file(),
                base,
                content.text(),
                content.base64(),
                plaintext ? true : null,
                null,
                null,
                null);
    }

    private long readBase(Coordinate file) {
        try {
            return new FileApi(client).describe(file, null).info().release();
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.NOT_FOUND) return 0;
            throw e;
        }
    }
}
