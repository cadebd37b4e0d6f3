package dev.attune.config.validation;

import dev.attune.config.edit.SecretMarks;
import dev.attune.config.edit.TypoFinder;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.config.format.Dotenv;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.YamlTags;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs those checks of a release that need only the given files, and reports what it could not check. Not thread-safe. */
public final class OfflineValidator {
    private static final FilePlanner LIMITS = new FilePlanner(Release.TEXT_BYTES_MAX);

    /** A file to validate. */
    public record Input(Bytes content, FileSettings settings) {}

    /** The result for one file; the error is null if no check failed. */
    public record Result(@Nullable AttuneException error, List<String> warnings) {
        public Result {
            warnings = List.copyOf(warnings);
        }
    }

    private final Map<Coordinate, Input> files;
    private final Set<String> completeApplications;
    private final Map<Coordinate, FileSchema> schemas = new LinkedHashMap<>();
    private final Map<String, Map<String, List<String>>> bases = new LinkedHashMap<>();
    private final Map<Coordinate, Layer> layers = new LinkedHashMap<>();

    /** @param completeApplications the applications whose files are all given, so that a missing one is an error */
    public OfflineValidator(Map<Coordinate, Input> files, Set<String> completeApplications) {
        this.files = new LinkedHashMap<>(files);
        this.completeApplications = new TreeSet<>(completeApplications);
    }

    public Result validate(Coordinate file) {
        List<String> warnings = new ArrayList<>();
        try {
            Document document = parse(file);
            warnings.addAll(TypoFinder.findWarnings(file.file(), document.format(), document.text()));
            Optional<AttuneException> broken = TemplateRenderer.findSyntaxError(file.file(), document.bytes());
            if (broken.isPresent()) throw broken.get();
            Optional<YamlTags.InvalidTag> tag = YamlTags.findInvalid(document);
            if (tag.isPresent()) throw tag.get().toFailure();
            Dotenv.check(document);
            if (file.file().endsWith(".policy")) warnings.add("policies are not checked offline");
            if (file.file().endsWith(FileSchema.SUFFIX))
                warnings.addAll(FileSchema.of(document).describeMisspelledKeywords());
            if (file.file().equals(FlagFileValidator.FILE) && FlagFileValidator.definesFlags(document)) {
                FlagFileValidator.validate(document);
                FlagFileValidator.requireKnownVariants(document);
                FlagFileValidator.requireKnownRules(document);
            }
            checkSchema(file, document, warnings);
            checkReferences(file, document, warnings);
            return new Result(null, warnings);
        } catch (AttuneException e) {
            return new Result(e, warnings);
        }
    }

    private Input getInput(Coordinate file) {
        return Objects.requireNonNull(files.get(file));
    }

    /** Checks the marks of secrets, and returns the content with their plaintext, which is what a schema checks. */
    private Document parse(Coordinate file) {
        Input input = getInput(file);
        LIMITS.requireSize(input.content);
        Format format = input.settings.formatOf(file.file()).requireAllowedFor(file.file());
        Document encrypted = SecretMarks.encrypt(
                file.file(), format, input.content, plaintext -> "{sealed:1.offline.offline~AA}", ParseLimits.DEFAULT);
        boolean marked = !encrypted.bytes().equals(input.content);
        return marked && !findSchema(file).isEmpty()
                ? SecretMarks.encrypt(file.file(), format, input.content, plaintext -> plaintext, ParseLimits.DEFAULT)
                : encrypted;
    }

    /** Returns the given base files of a profile's file. */
    private List<Coordinate> listBases(Coordinate file) {
        if (file.file().indexOf('-') < 0) return List.of();
        return bases
                .computeIfAbsent(
                        file.application(),
                        application -> ProfileRules.mapBases(files.keySet().stream()
                                .filter(each -> each.application().equals(application))
                                .map(Coordinate::file)
                                .toList()))
                .getOrDefault(file.file(), List.of())
                .stream()
                .flatMap(each -> find(file, new FileName(file.application(), each)).stream())
                .toList();
    }

    private String findSchema(Coordinate file) {
        return Stream.concat(Stream.of(file), listBases(file).stream())
                .map(each -> getInput(each).settings.schema())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void checkSchema(Coordinate file, Document document, List<String> warnings) {
        String name = findSchema(file);
        boolean encrypted = !SecretSyntax.findEncrypted(TextFile.shown(getInput(file).content))
                .isEmpty();
        if (encrypted)
            warnings.add(
                    "encrypted values" + (name.isEmpty() ? "" : ", and so the schema,") + " are not checked offline");
        if (name.isEmpty() || encrypted) return;
        if (!document.format().hasKeys()) warnings.add("the schema is not checked, because the file has no keys");
        Coordinate found = find(file, new FileName(file.application(), name))
                .orElseThrow(() -> new InvalidDocumentException(0, 0, "schema: there is no file " + name));
        FileSchema schema = schemas.computeIfAbsent(found, absent -> readDependency(absent, FileSchema::of));
        boolean overrides = !listBases(file).isEmpty();
        schema.check(document, overrides);
        Map<Coordinate, Document> imported = new LinkedHashMap<>(Map.of(file, document));
        boolean complete = collectImports(file, file, imported);
        for (Coordinate base : listBases(file)) {
            imported.putIfAbsent(base, readDependency(base, content -> content));
            complete &= collectImports(file, base, imported);
        }
        if (complete) schema.checkImports(List.copyOf(imported.values()), List.of());
        else warnings.add("required keys are not checked, because an imported file is not given");
        schema.checkOtherSpellings(document, overrides);
        if (complete) schema.checkOtherSpellings(List.copyOf(imported.values()), List.of());
    }

    /** Adds what a file imports, in order of precedence. Returns whether all of it is given. */
    private boolean collectImports(Coordinate reader, Coordinate file, Map<Coordinate, Document> found) {
        for (FileName name : readLayer(file).imports()) {
            Coordinate next = find(reader, name).orElse(null);
            if (next == null) return false;
            if (found.putIfAbsent(next, readDependency(next, document -> document)) == null
                    && !collectImports(reader, next, found)) return false;
        }
        return true;
    }

    private void checkReferences(Coordinate file, Document document, List<String> warnings) {
        ReferenceResolver resolver = new ReferenceResolver(file, document);
        Set<String> unknown = new TreeSet<>();
        for (Set<FileName> missing = resolver.missing(); !missing.isEmpty(); missing = resolver.missing())
            for (FileName name : missing) {
                if (completeApplications.contains(name.application())) {
                    resolver.provide(name, find(file, name).map(this::readLayer).orElse(null));
                } else {
                    unknown.add(name.application().equals(file.application()) ? name.file() : name.toString());
                    resolver.assumeValid(name);
                }
            }
        if (!unknown.isEmpty())
            warnings.add("imports and references are not checked for files that are not given: "
                    + String.join(", ", unknown));
        resolver.bind();
    }

    private Layer readLayer(Coordinate file) {
        return layers.computeIfAbsent(
                file,
                absent -> readDependency(
                        file,
                        document -> Layer.of(
                                file, 0, Objects.requireNonNullElse(document.keys(), Map.of()), Map.of(), false)));
    }

    private <T> T readDependency(Coordinate file, Function<Document, T> convert) {
        try {
            return convert.apply(parse(file));
        } catch (AttuneException | IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "needs " + file.file() + ", which is not valid: " + e.getMessage(), e);
        }
    }

    private Optional<Coordinate> find(Coordinate reader, FileName name) {
        return Lookup.order(reader.cluster(), "").stream()
                .map(cluster -> new Coordinate(reader.environment(), name.application(), cluster, name.file()))
                .filter(files::containsKey)
                .filter(found -> found.application().equals(reader.application())
                        || getInput(found).settings.shared())
                .findFirst();
    }
}
