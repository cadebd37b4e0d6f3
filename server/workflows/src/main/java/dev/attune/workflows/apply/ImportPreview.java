package dev.attune.workflows.apply;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.write.settings.SettingsJson;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Translates the check of an import into the preparation of an apply, and returns the content that the caller can release. */
final class ImportPreview {
    static final int FILES_MAX = 100;

    private final FilePreparer preparer;
    private final ImportCheckRequest request;
    private final Function<Coordinate, List<TunedKey>> tunedKeys;
    private final Consumer<PreparedFile> copyRecorder;

    /** @param copyRecorder audits the secrets that a file takes from another environment */
    ImportPreview(
            FilePreparer preparer,
            ImportCheckRequest request,
            Function<Coordinate, List<TunedKey>> tunedKeys,
            Consumer<PreparedFile> copyRecorder) {
        this.preparer = preparer;
        this.request = request;
        this.tunedKeys = tunedKeys;
        this.copyRecorder = copyRecorder;
    }

    ImportCheckResponse.Entry check(ImportCheckRequest.Entry entry) {
        String application = ApiValues.orEmpty(entry.application());
        String cluster = Objects.requireNonNullElse(entry.cluster(), Coordinate.DEFAULT_CLUSTER);
        String name = ApiValues.orEmpty(entry.file());
        String path = FileRequests.name("application", application) + "/" + FileRequests.name("cluster", cluster) + "/"
                + name;
        try {
            Names.requireFile("file", name);
        } catch (IllegalArgumentException e) {
            var none = SettingsJson.toResponse(FileSettings.NONE);
            return new ImportCheckResponse.Entry(
                    application, cluster, name, 0, null, "refused", e.getMessage(), null, none, null);
        }
        Bytes given = FilePreparer.decode(new DesiredFile(path, null, entry.base64(), null, null));
        // Without a content, this only reads what is stored.
        PreparedFile stored = preparer.prepare(new DesiredFile(path, null, null, null, null));
        try {
            PreparedFile file = preparer.prepare(toDesired(entry, stored, given));
            copyRecorder.accept(file);
            return describe(file, given);
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return stored.base() > 0 && given.equals(stored.current())
                    ? toEntry(stored, "same", null, null, List.of())
                    : toEntry(stored, "refused", e.getMessage(), null, List.of());
        }
    }

    private DesiredFile toDesired(ImportCheckRequest.Entry entry, PreparedFile stored, Bytes given) {
        Coordinate file = stored.file();
        Bytes content = request.from() == null || request.from().equals(file.environment())
                ? given
                : keepEnvironmentKeys(
                        file,
                        stored.settings().formatOf(file.file()),
                        given,
                        stored.base() == 0 ? Optional.empty() : Optional.of(stored.current()),
                        new KeyPatterns(ApiValues.orEmpty(entry.environmentKeys())));
        DesiredSettings settings = entry.format() == null ? null : DesiredSettings.UNCHANGED.withFormat(entry.format());
        return new DesiredFile(
                stored.desired().path(),
                null,
                encode(content),
                null,
                settings,
                null,
                null,
                request.omitSecrets(),
                null);
    }

    /** Returns the content in which the environment-specific keys are as the target has them. */
    private static Bytes keepEnvironmentKeys(
            Coordinate file, Format format, Bytes given, Optional<Bytes> current, KeyPatterns specific) {
        if (specific.patterns().isEmpty()) return given;
        Function<Bytes, Document> parse =
                content -> Document.stored(file.file(), format, content, NodeLimits.parsing());
        Document source = parse.apply(given);
        if (source.keys() == null || specific.patterns().contains("*"))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "The file is environment-specific.");
        KeyPromotion promotion = new KeyPromotion(source, current.map(parse).orElse(null));
        return promotion
                .apply(promotion
                        .findDifferences(
                                (one, other) -> one.equals(other) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT)
                        .stream()
                        .filter(each -> !specific.matchesAnySpelling(each.key()))
                        .toList())
                .bytes();
    }

    private ImportCheckResponse.Entry describe(PreparedFile file, Bytes given) {
        Bytes desired = FilePreparer.decode(file.desired());
        List<TunedKey> kept = TunedKey.unchangedIn(file.file(), desired, tunedKeys.apply(file.file()));
        // Marked secrets stay marked if possible, so that the release knows that its caller supplied them.
        Bytes content =
                SecretSyntax.mayHaveEncrypted(given) ? file.content() : TunedKey.merge(file.file(), desired, kept);
        boolean same = file.base() > 0 && file.content().equals(file.current());
        boolean rewritten = !kept.isEmpty() || (!same && !content.equals(given));
        return toEntry(
                file,
                same ? "same" : file.base() == 0 ? "new" : "changed",
                null,
                rewritten ? encode(content) : null,
                kept);
    }

    private static ImportCheckResponse.Entry toEntry(
            PreparedFile file, String state, @Nullable String problem, @Nullable String base64, List<TunedKey> kept) {
        Coordinate name = file.file();
        return new ImportCheckResponse.Entry(
                name.application(),
                name.cluster(),
                name.file(),
                file.base(),
                base64,
                state,
                problem,
                FileJson.tunedValues(kept),
                SettingsJson.toResponse(file.storedSettings()),
                ApiValues.emptyToNull(file.effects().unsetSecrets()));
    }

    private static String encode(Bytes content) {
        return Base64.getEncoder().encodeToString(content.unsafeArray());
    }
}
