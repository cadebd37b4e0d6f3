package dev.attune.cli.mirror;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.instances.EffectiveResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the old server's responses with the effective configuration in Attune. It names keys but no values, which may be secret. */
public final class MirrorVerifier {
    private static final int KEYS_SHOWN = 10;
    private static final Pattern REFERENCE = Pattern.compile("(?<![$\\\\])\\$\\{[\\w/-]*+\\.[\\w./-]++#");

    private final ApiClient client;
    private final String environment;
    private final ImportedEnvironment stored;
    private final Map<String, String> renames;
    private final Map<String, String> publicOwners = new HashMap<>();
    private final Map<String, EffectiveResponse> effective = new HashMap<>();

    /**
     * @param compared the number of the old server's responses
     * @param leftOut the files that the import leaves out
     */
    public record Report(int compared, List<FileProblem> differences, List<SkippedFile> leftOut) {
        /** Returns one line for each difference, and a summary. */
        public String describe() {
            return differences.stream()
                            .map(each -> each.path() + ": " + each.problem() + "\n")
                            .collect(Collectors.joining())
                    + "Compared " + compared + " responses. Differences: " + differences.size() + ".";
        }
    }

    /** A file as an instance of one application gets it. */
    private record Delivered(Coordinate file, EffectiveResponse.Entry entry) {}

    /**
     * @param stored the export of the environment
     * @param sharesByName whether clients also get the public file of the same name, as Apollo's do
     */
    public MirrorVerifier(
            ApiClient client,
            String environment,
            ImportedEnvironment stored,
            Map<String, String> renames,
            boolean sharesByName) {
        this.client = client;
        this.environment = environment;
        this.stored = stored;
        this.renames = renames;
        if (sharesByName && stored.settings() != null)
            stored.settings().forEach((name, settings) -> {
                String[] parts = name.split("/", 2);
                if (Boolean.TRUE.equals(settings.shared())) publicOwners.merge(parts[1], parts[0], (one, other) -> "");
            });
    }

    /** @param source the files of the old server, as the mirror reads them */
    public Report verify(List<ServedFile> responses, ImportedEnvironment source) {
        List<FileProblem> differences = new ArrayList<>();
        Stream.concat(source.refused().stream(), stored.skipped().stream())
                .forEach(each -> differences.add(new FileProblem(each.path(), each.reason())));
        Set<Coordinate> unmatched = new LinkedHashSet<>(stored.files().keySet());
        for (ServedFile each : responses) {
            String path = each.application() + "/" + each.cluster() + "/" + each.file();
            try {
                Coordinate file = new Coordinate(
                        environment, rename(each.application()), rename(each.cluster()), rename(each.file()));
                unmatched.remove(file);
                compare(each, file).ifPresent(problem -> differences.add(new FileProblem(path, problem)));
            } catch (IllegalArgumentException e) {
                differences.add(new FileProblem(path, "cannot be compared: " + e.getMessage()));
            }
        }
        unmatched.forEach(each -> differences.add(new FileProblem(PlannedFile.pathOf(each), "only in Attune")));
        return new Report(responses.size(), differences, source.skipped());
    }

    private String rename(String name) {
        return renames.getOrDefault(name, name);
    }

    private Optional<String> compare(ServedFile expected, Coordinate file) {
        String owner = publicOwners.getOrDefault(file.file(), file.application());
        if (owner.isEmpty()) return Optional.of("several applications in Attune have a public file of this name");
        List<Delivered> layers = Stream.of(file.application(), owner)
                .distinct()
                .flatMap(application -> find(application, file))
                .toList();
        String content = expected.content();
        Map<String, String> keys = expected.keys();
        if (layers.isEmpty())
            return content == null && keys == null ? Optional.empty() : Optional.of("missing in Attune");
        if (REFERENCE
                        .matcher(keys != null ? String.join("\n", keys.values()) : String.valueOf(content))
                        .find()
                && !layers.get(0).entry.keys().isEmpty())
            return Optional.of("Attune replaces ${FILE#KEY} with the value of that key");
        if (keys != null) return compareKeys(keys, layers);
        if (content == null) return Optional.of("only in Attune");
        return Digests.sha256(Bytes.utf8(content)).equals(layers.get(0).entry.sha256())
                        || isEqualDecrypted(Bytes.utf8(content), layers.get(0).file)
                ? Optional.empty()
                : Optional.of("the content differs");
    }

    /** Encryption can change how a value is quoted, so the keys of a file with secrets are compared. */
    private boolean isEqualDecrypted(Bytes expected, Coordinate file) {
        if (!SecretSyntax.mayHaveEncrypted(Bytes.wrap(stored.files().getOrDefault(file, new byte[0])))) return false;
        Bytes actual = Bytes.wrap(new FileApi(client).reveal(file, null).bytes());
        Format format = Optional.ofNullable(stored.settings())
                .map(all -> all.get(file.application() + "/" + file.file()))
                .map(DesiredSettings::format)
                .filter(word -> !word.isEmpty())
                .map(Format::parse)
                .orElse(Format.of(file.file()));
        List<NamedValue> values = listValues(file, format, actual);
        return actual.equals(expected)
                || (format.hasKeys() && !values.isEmpty() && values.equals(listValues(file, format, expected)));
    }

    private static List<NamedValue> listValues(Coordinate file, Format format, Bytes content) {
        return NamedValue.list(Document.storedOrBinary(file.file(), format, content, ParseLimits.DEFAULT));
    }

    private Optional<String> compareKeys(Map<String, String> expected, List<Delivered> layers) {
        Map<String, String> actual = new HashMap<>();
        Map<String, String> written = new HashMap<>();
        for (Delivered layer : layers) {
            layer.entry
                    .keys()
                    .forEach(key ->
                            actual.putIfAbsent(key.key(), Objects.requireNonNullElse(key.value(), SecretSyntax.MASK)));
            Documents.findKeys(
                            layer.file.file(),
                            Format.PROPERTIES,
                            Bytes.wrap(stored.files().getOrDefault(layer.file, new byte[0])),
                            ParseLimits.DEFAULT)
                    .orElse(Map.of())
                    .forEach(written::putIfAbsent);
        }
        // Apollo's clients resolve placeholders themselves.
        written.forEach((key, value) -> {
            if (value.contains("${")) actual.replace(key, value);
        });
        List<String> different = Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                .sorted()
                .toList();
        if (different.isEmpty()) return Optional.empty();
        return Optional.of(
                "keys differ: " + different.stream().limit(KEYS_SHOWN).collect(Collectors.joining(", "))
                        + (different.size() > KEYS_SHOWN ? " and " + (different.size() - KEYS_SHOWN) + " more" : ""));
    }

    /** Secrets are revealed only if there are any, because that is audited. */
    private EffectiveResponse readEffective(ApiPath path) {
        EffectiveResponse masked = client.get(path, EffectiveResponse.class).body();
        return masked.files().stream().flatMap(each -> each.keys().stream()).allMatch(key -> key.value() != null)
                ? masked
                : client.get(path.query("secrets", "reveal"), EffectiveResponse.class)
                        .body();
    }

    private Stream<Delivered> find(String application, Coordinate request) {
        ApiPath path = ApiPath.application(environment, application)
                .resolve("effective")
                .query("cluster", request.cluster());
        return effective.computeIfAbsent(path.toString(), key -> readEffective(path)).files().stream()
                .filter(each -> each.file().equals(request.file()))
                .map(each ->
                        new Delivered(new Coordinate(environment, application, each.cluster(), each.file()), each));
    }
}
