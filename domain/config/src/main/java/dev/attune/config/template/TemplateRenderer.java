package dev.attune.config.template;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Names;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/**
 * Renders Mustache templates for one instance. A template sees only config keys and the attributes of the instance: it
 * cannot call methods or include files. Values are inserted as written, unless the tag names a {@link Quoting}. The limits on steps and
 * output apply to all templates of one renderer together. Not thread-safe.
 */
public final class TemplateRenderer {
    /** The suffix that makes a file a template. The name of the result lacks it. */
    public static final String SUFFIX = ".attune.mustache";

    private static final int CHARACTERS_MAX = 4 << 20;

    private final KeyTree root;
    private final TemplateScope scope;
    private int characters;

    /**
     * Creates a renderer for merged, resolved keys. The attributes of the instance take precedence over them.
     *
     * @param files the files that the keys come from, highest precedence first
     */
    public TemplateRenderer(Map<String, String> keys, List<Document> files, InstanceSpec instance) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("instance.id", instance.id());
        all.put("instance.environment", instance.environment());
        all.put("instance.application", instance.application());
        all.put("instance.overlay", instance.cluster());
        if (!instance.ip().isEmpty()) all.put("instance.ip", instance.ip());
        if (!instance.dataCenter().isEmpty()) all.put("instance.dataCenter", instance.dataCenter());
        instance.labels().forEach((name, value) -> all.put("instance.labels." + name, value));
        keys.forEach(all::putIfAbsent);
        root = KeyTree.of(all, files);
        scope = new TemplateScope(root);
    }

    /** Returns whether a file name is that of a template. */
    public static boolean isTemplate(String file) {
        return file.endsWith(SUFFIX);
    }

    /** Returns the name of the file that a template produces. */
    public static String outputName(String template) {
        try {
            return Names.requireFile("file", template.substring(0, template.length() - SUFFIX.length()));
        } catch (IllegalArgumentException e) {
            throw invalid(template, "no file name before the suffix (expected: as in nginx.conf" + SUFFIX + ")");
        }
    }

    /**
     * Returns the result of a template.
     *
     * @throws AttuneException {@code INVALID_ARGUMENT} for a syntax error, a missing key or an exceeded limit
     */
    public String render(String file, Bytes template) {
        StringWriter output = new LimitedWriter();
        compile(file, template, scope, compiled -> compiled.execute(root, output));
        return output.toString();
    }

    /** Returns the keys that the templates have read so far. */
    public Set<String> usedKeys() {
        return new TreeSet<>(scope.usedKeys());
    }

    /** Returns why a file is a template that no keys can render. Empty for a valid template, and for any other file. */
    public static Optional<AttuneException> findSyntaxError(String file, Bytes content) {
        if (!isTemplate(file)) return Optional.empty();
        try {
            outputName(file);
            var scope = new TemplateScope(KeyTree.of(Map.of(), List.of()));
            compile(file, content, scope, compiled -> compiled.visit(new TagChecker()));
            return Optional.empty();
        } catch (AttuneException e) {
            return Optional.of(e);
        }
    }

    private static void compile(String file, Bytes template, TemplateScope scope, Consumer<Template> use) {
        try {
            use.accept(Mustache.compiler()
                    .escapeHTML(false)
                    .strictSections(true)
                    .withCollector(scope)
                    .withFormatter(TemplateScope::format)
                    .withLoader(name -> {
                        throw new MustacheException("a template cannot include " + name);
                    })
                    .compile(Documents.decode(template).replace("\r\n", "\n")));
        } catch (MustacheException.Context e) {
            if (e.getCause() != null)
                throw invalid(file, String.valueOf(e.getCause().getMessage()));
            throw invalid(file, "line " + e.lineNo + ": no key " + e.key);
        } catch (MustacheException | InvalidDocumentException e) {
            throw invalid(file, String.valueOf(e.getMessage()));
        } catch (IndexOutOfBoundsException e) {
            // The library does not check for these.
            throw invalid(file, "an empty or incomplete tag (expected: as in {{name}})");
        } catch (StackOverflowError e) {
            throw invalid(file, "sections are nested too deeply");
        }
    }

    private static AttuneException invalid(String file, String problem) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, file + ": " + problem);
    }

    /** Finds the mistakes that the library would notice only when it reaches their tag. */
    private static final class TagChecker implements Mustache.Visitor {
        @Override
        public void visitText(String text) {}

        @Override
        public void visitVariable(String name) {
            Matcher quoted = Quoting.TAG.matcher(name);
            if (quoted.matches()) Quoting.parse(quoted.group(2));
        }

        @Override
        public boolean visitInclude(String name) {
            throw new MustacheException("a template cannot include " + name);
        }

        @Override
        public boolean visitSection(String name) {
            return true;
        }

        @Override
        public boolean visitInvertedSection(String name) {
            return true;
        }
    }

    /** The library writes only through {@code append}. */
    private final class LimitedWriter extends StringWriter {
        @Override
        public StringWriter append(CharSequence text) {
            characters += text.length();
            if (characters > CHARACTERS_MAX)
                throw new MustacheException("the result has more than " + CHARACTERS_MAX + " characters");
            return super.append(text);
        }
    }
}
