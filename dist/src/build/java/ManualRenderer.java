import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * Writes the manual that the distribution ships: each page of {@code docs} as HTML and as Markdown, and every file of
 * the repository that a page links to. All links are relative, so the folder works from a disk and from a node.
 *
 * <p>Arguments: the root of the repository, and the folder for the result.
 */
final class ManualRenderer {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    private final Path repository;
    private final Path result;
    private final String template;
    private final Set<Path> found = new HashSet<>();
    private final Deque<Path> pending = new ArrayDeque<>();
    /** The page that lists every heading, where the browser's own search finds a topic. */
    private final StringBuilder contents = new StringBuilder("<h1>All sections</h1>\n");

    private ManualRenderer(Path repository, Path result) throws IOException {
        this.repository = repository;
        this.result = result;
        this.template = Files.readString(repository.resolve("dist/manual/page.html"));
    }

    public static void main(String[] args) throws IOException {
        new ManualRenderer(Path.of(args[0]).toRealPath(), Path.of(args[1]).toAbsolutePath()).writeAll();
    }

    private void writeAll() throws IOException {
        // Pages are written in the order in which the index links them.
        include(repository.resolve("docs/README.md"));
        writePending();
        try (Stream<Path> files = Files.walk(repository.resolve("docs"))) {
            files.filter(ManualRenderer::isPage).sorted().forEach(this::include);
        }
        writePending();
        writeHtml(result.resolve("sections.html"), "All sections", "", contents.toString());
        Files.copy(repository.resolve("dist/manual/page.css"), result.resolve("page.css"));
        Files.copy(repository.resolve("dist/manual/theme/icon.svg"), result.resolve("icon.svg"));
    }

    private void include(Path source) {
        if (found.add(source)) pending.add(source);
    }

    private void writePending() throws IOException {
        while (!pending.isEmpty()) {
            Path source = pending.remove();
            Files.createDirectories(findCopy(source).getParent());
            if (isPage(source)) writePage(source);
            else Files.copy(source, findCopy(source));
        }
    }

    private void writePage(Path source) throws IOException {
        String markdown = Files.readString(source).replace("\r\n", "\n");
        Node document = PARSER.parse(markdown);
        Map<Node, String> anchors = new LinkedHashMap<>();
        IdGenerator ids = IdGenerator.builder().build();
        for (Node node : listDescendants(document)) {
            if (node instanceof Heading) anchors.put(node, ids.generateId(readText(node)));
            else if (node instanceof Image image) includeTarget(source, image);
            else if (node instanceof Link link) markdown = includeTarget(source, link, markdown);
            else if (node instanceof HtmlBlock block && block.getLiteral().startsWith("<!--")) {
                // A comment has commands that only the manual's tests need.
                markdown = markdown.replace(block.getLiteral() + "\n\n", "").replace(block.getLiteral(), "");
                block.unlink();
            }
        }
        Files.writeString(findCopy(source), markdown);

        Path page = findBrowsable(source);
        String title = readText(anchors.keySet().stream().findFirst().orElse(document));
        writeHtml(page, title, listSections(anchors, ""), render(document, anchors));
        String address = relativize(result.resolve("sections.html"), page);
        contents.append("<h2>" + link(address, title) + "</h2>\n" + listSections(anchors, address));
    }

    private void includeTarget(Path source, Image image) {
        Path target = resolve(source, image.getDestination());
        if (!isShipped(target)) return;
        include(target);
        image.setDestination(relativize(findCopy(source), findCopy(target)));
    }

    /** Points a link at the shipped file, and returns the Markdown with the same change. */
    private String includeTarget(Path source, Link link, String markdown) {
        String address = link.getDestination();
        if (address.startsWith("#") || address.contains(":")) return markdown;
        Path target = resolve(source, address);
        if (Files.isDirectory(target)) {
            while (link.getFirstChild() != null) link.insertBefore(link.getFirstChild());
            link.unlink();
        }
        if (!isShipped(target)) return markdown;
        include(target);
        String fragment = address.replaceFirst("^[^#]*", "");
        link.setDestination(relativize(findCopy(source), findBrowsable(target)) + fragment);
        return markdown.replace(
                "](" + address + ")", "](" + relativize(findCopy(source), findCopy(target)) + fragment + ")");
    }

    private static Path resolve(Path source, String address) {
        return source.resolveSibling(address.replaceFirst("#.*", "")).normalize();
    }

    /** A broken link fails a test, but not the build. */
    private boolean isShipped(Path target) {
        return target.startsWith(repository) && Files.isRegularFile(target);
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    /** Returns the place of a repository's file in the result. */
    private Path findCopy(Path source) {
        Path docs = repository.resolve("docs");
        return source.startsWith(docs)
                ? result.resolve(docs.relativize(source))
                : result.resolve("project").resolve(repository.relativize(source));
    }

    /** Returns the file that a browser gets: the HTML of a page, or else the copy. */
    private Path findBrowsable(Path source) {
        String name = source.getFileName().toString();
        return findCopy(source)
                .resolveSibling(name.equals("README.md") ? "index.html" : name.replaceFirst("\\.md$", ".html"));
    }

    private static String relativize(Path page, Path target) {
        return page.getParent().relativize(target).toString().replace('\\', '/');
    }

    private static String render(Node document, Map<Node, String> anchors) {
        return HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    if (anchors.containsKey(node)) attributes.put("id", anchors.get(node));
                    // The style sheet shows the file name of a block such as "yaml app.yaml".
                    if (node instanceof FencedCodeBlock block && tag.equals("pre") && block.getInfo().contains(" "))
                        attributes.put("data-file", block.getInfo().split(" ", 2)[1]);
                })
                .build()
                .render(document);
    }

    private static String listSections(Map<Node, String> anchors, String page) {
        StringBuilder items = new StringBuilder();
        anchors.forEach((heading, id) -> {
            int level = ((Heading) heading).getLevel();
            if (level == 2 || level == 3)
                items.append("<li class=\"h" + level + "\">" + link(page + "#" + id, readText(heading)) + "</li>\n");
        });
        return items.isEmpty() ? "" : "<ul class=\"sections\">\n" + items + "</ul>\n";
    }

    private void writeHtml(Path page, String title, String sections, String content) throws IOException {
        boolean chinese = result.relativize(page).toString().toLowerCase(Locale.ROOT).matches(".*\\bzh\\b.*");
        Map<String, String> values = Map.of(
                "language", chinese ? "zh-CN" : "en",
                "root", "../".repeat(result.relativize(page).getNameCount() - 1),
                "title", escape(title),
                "sections", sections,
                "content", content);
        Files.writeString(
                page, PLACEHOLDER.matcher(template).replaceAll(name -> Matcher.quoteReplacement(values.get(name.group(1)))));
    }

    private static String link(String address, String text) {
        return "<a href=\"" + escape(address) + "\">" + escape(text) + "</a>";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static String readText(Node parent) {
        StringBuilder text = new StringBuilder();
        for (Node node : listDescendants(parent)) {
            if (node instanceof Text words) text.append(words.getLiteral());
            else if (node instanceof Code code) text.append(code.getLiteral());
        }
        return text.toString();
    }

    private static List<Node> listDescendants(Node parent) {
        List<Node> nodes = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            nodes.add(child);
            nodes.addAll(listDescendants(child));
        }
        return nodes;
    }
}
