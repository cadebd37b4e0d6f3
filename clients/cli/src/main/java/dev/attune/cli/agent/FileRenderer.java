package dev.attune.cli.agent;

import dev.attune.client.config.ConfigSnapshot;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.template.JsonRenderer;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.config.Names;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.text.TextFile;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Produces the files that a program reads: secrets and references are filled in, and templates are rendered. */
public final class FileRenderer {
    private final InstanceSpec instance;
    private final List<String> order;
    private final List<FilePattern> excluded;
    private final @Nullable String jsonFile;

    /**
     * Creates a renderer.
     *
     * @param order the file names by precedence; empty for the order of the names
     * @param excluded the files that only provide keys
     * @param jsonFile the name for the merged keys; null for no such file
     */
    public FileRenderer(InstanceSpec instance, List<String> order, List<String> excluded, @Nullable String jsonFile) {
        this.instance = instance;
        this.order = List.copyOf(order);
        this.excluded = excluded.stream()
                .map(each -> new FilePattern("--exclude", each))
                .toList();
        this.jsonFile = jsonFile == null ? null : Names.requireFile("--json", jsonFile);
    }

    /**
     * Returns the files of a snapshot.
     *
     * @throws AttuneException if a secret is not available or a template cannot be rendered
     */
    Rendering render(ConfigSnapshot snapshot) {
        Map<String, FileContent> all = snapshot.files();
        MaskedSecrets.requireNone(all.values());
        List<FileContent> written = all.values().stream()
                .filter(file -> excluded.stream().noneMatch(pattern -> pattern.matches(file.file())))
                .toList();
        List<FileContent> sources = (order.isEmpty() ? ProfileFiles.selectForMerge(all.keySet(), instance) : order)
                .stream()
                        .filter(name -> !Format.isFixed(name))
                        .map(all::get)
                        .filter(Objects::nonNull)
                        .toList();
        ResolvedKeys keys = new ResolvedKeys(sources);
        Map<String, RenderedFile> files = new TreeMap<>();
        Map<String, Set<String>> readByFile = new HashMap<>();
        for (FileContent file : written) {
            String name = file.file();
            // A template wins over a plain file, so that either can be released first during a migration.
            if (TemplateRenderer.isTemplate(name))
                files.put(TemplateRenderer.outputName(name), expand(file, keys, readByFile));
            else files.putIfAbsent(name, new RenderedFile(fillIn(file), hasSecret(file), name));
        }
        if (jsonFile != null && !sources.isEmpty()) {
            if (files.containsKey(jsonFile))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        jsonFile + ": the application has a file of this name (expected: another name for --json)");
            Map<String, String> values = keys.values();
            readByFile.put(jsonFile, values.keySet());
            Bytes json = Bytes.utf8(JsonRenderer.render(values, keys.parse()));
            boolean secret = !values.equals(keys.maskedValues());
            files.put(jsonFile, new RenderedFile(json, secret, sources.get(0).file()));
        }
        readByFile.replaceAll((file, read) -> read.isEmpty() ? read : keys.addDependencies(new HashSet<>(read)));
        return describeUse(files, all, readByFile);
    }

    /** @param readByFile the keys that each template and the JSON file have read */
    private static Rendering describeUse(
            Map<String, RenderedFile> files, Map<String, FileContent> all, Map<String, Set<String>> readByFile) {
        Set<String> read = new HashSet<>();
        readByFile.values().forEach(read::addAll);
        Set<String> used = new HashSet<>(read);
        Set<String> onlyCopied = new HashSet<>();
        files.values().forEach(file -> used.add(file.source()));
        for (FileContent file : all.values()) {
            Set<String> own = file.keys() == null ? Set.of() : file.keys().keySet();
            RenderedFile copy = files.get(file.file());
            boolean copied = copy != null && copy.source().equals(file.file());
            boolean feedsTemplates = !Collections.disjoint(read, own);
            if (copied) used.addAll(own);
            if (copied && feedsTemplates) onlyCopied.addAll(own);
            if (copied || feedsTemplates) used.addAll(ResolvedKeys.listReferencedKeys(file));
        }
        onlyCopied.removeAll(read);
        return new Rendering(files, used, read, onlyCopied, findTargets(files, all, readByFile));
    }

    private static Map<String, Set<String>> findTargets(
            Map<String, RenderedFile> files, Map<String, FileContent> all, Map<String, Set<String>> readByFile) {
        Map<String, Set<String>> targets = new HashMap<>();
        files.forEach((name, file) -> {
            Set<String> names = new HashSet<>(readByFile.getOrDefault(name, Set.of()));
            names.add(file.source());
            FileContent copied = file.source().equals(name) ? all.get(name) : null;
            if (copied != null) {
                if (copied.keys() != null) names.addAll(copied.keys().keySet());
                names.addAll(ResolvedKeys.listReferencedKeys(copied));
            }
            for (String each : names)
                targets.computeIfAbsent(each, key -> new TreeSet<>()).add(name);
        });
        return targets;
    }

    /** @param readByFile receives the keys that the template reads */
    private RenderedFile expand(FileContent template, ResolvedKeys keys, Map<String, Set<String>> readByFile) {
        Map<String, String> values = keys.values();
        Map<String, String> masked = keys.maskedValues();
        List<Document> sources = keys.parse();
        var renderer = new TemplateRenderer(values, sources, instance);
        String text = renderer.render(template.file(), template.text());
        readByFile.put(TemplateRenderer.outputName(template.file()), renderer.usedKeys());
        boolean secret = hasSecret(template)
                || (!masked.equals(values)
                        && !text.equals(new TemplateRenderer(masked, sources, instance)
                                .render(template.file(), template.text())));
        return new RenderedFile(Bytes.utf8(text), secret, template.file());
    }

    private static boolean hasSecret(FileContent file) {
        if (file.layers().isEmpty()) return false;
        FileLayer own = file.layers().get(0);
        return own.replaced().keySet().stream().anyMatch(piece -> piece.startsWith(SecretSyntax.ENCRYPTED_START));
    }

    /** Replaces secrets and references to other files, quoted as the format requires. Placeholders are the program's. */
    private static Bytes fillIn(FileContent file) {
        Bytes content = file.text();
        if (file.keys() != null && !file.layers().isEmpty()) {
            FileLayer own = file.layers().get(0);
            String pieces = own.replaced().keySet().stream()
                    .filter(piece -> piece.startsWith(SecretSyntax.ENCRYPTED_START) || piece.contains("#"))
                    .map(piece -> (piece.startsWith("$") ? "(?<![$\\\\])" : "") + Pattern.quote(piece))
                    .collect(Collectors.joining("|"));
            if (!pieces.isEmpty()) return replace(own, Pattern.compile(pieces));
        }
        if (!SecretSyntax.findEncrypted(TextFile.shown(content)).isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    file.file()
                            + ": a secret that the node has not decrypted (expected: a node of the current version)");
        return content;
    }

    private static Bytes replace(FileLayer layer, Pattern pieces) {
        return KeyEdits.mapped(
                Document.of(layer, ParseLimits.DEFAULT),
                (key, value) -> pieces.matcher(value).replaceAll(piece -> {
                    String escaped = Objects.requireNonNull(layer.replaced().get(piece.group()));
                    return Matcher.quoteReplacement(escaped.replace("$${", "${"));
                }));
    }
}
