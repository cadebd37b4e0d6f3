package dev.attune.http;

import dev.attune.access.Permission;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves a folder of static pages to everybody, below {@code /NAME/}. It keeps nothing in memory. Thread-safe. */
public final class FolderPages implements Routes {
    /** The pages share the console's origin, so they may run no script. */
    private static final String SECURITY_POLICY = "default-src 'none'; style-src 'self'; img-src 'self';"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final String name;
    private final Supplier<Optional<Path>> folder;

    /** @param folder is called for each request; empty if the pages are not installed */
    public FolderPages(String name, Supplier<Optional<Path>> folder) {
        this.name = name;
        this.folder = folder;
    }

    @Override
    public void mount(RouteTable table) {
        Pages.mountPrefix(table, name);
        table.add(Route.get("/" + name + "/{file*}", Permission.PUBLIC, name + "File", this::serve)
                .returns(200, "*/*")
                .headers(ApiHeader.ETAG)
                .summary("A page or picture of the " + name + ", for browsers"));
    }

    private Reply serve(Request request) {
        String path = request.path("file");
        String file = path.isEmpty() || path.endsWith("/") ? path + "index.html" : path;
        Bytes content = read(file);
        return Reply.bytes(200, Pages.findType(file, "text/plain; charset=utf-8"), content)
                .header("Content-Security-Policy", SECURITY_POLICY)
                .header("Referrer-Policy", "no-referrer")
                .header("Cache-Control", "no-cache")
                .header("ETag", Pages.computeTag(content));
    }

    private Bytes read(String file) {
        Path root = folder.get()
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "This installation has no " + name + "."));
        if (!Pages.isPlainPath(file) || !Files.isRegularFile(root.resolve(file)))
            throw new AttuneException(ErrorCode.NOT_FOUND, "The " + name + " has no such page.");
        try {
            RequestMemory.announce(Files.size(root.resolve(file)));
            return Bytes.wrap(Files.readAllBytes(root.resolve(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
