package dev.attune.model.os;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;

/** Finds the folder {@code manual} of the distribution, whose folder {@code lib} contains this class. */
public final class InstalledManual {
    private InstalledManual() {}

    /** Returns the folder; empty if this code does not run from a distribution. */
    public static Optional<Path> findFolder() {
        CodeSource jar = InstalledManual.class.getProtectionDomain().getCodeSource();
        if (jar == null || jar.getLocation() == null) return Optional.empty();
        if (!jar.getLocation().getProtocol().equals("file")) return Optional.empty();
        try {
            return Optional.ofNullable(Path.of(jar.getLocation().toURI()).getParent())
                    .map(lib -> lib.resolveSibling("manual"))
                    .filter(folder -> Files.isRegularFile(folder.resolve("index.html")));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
