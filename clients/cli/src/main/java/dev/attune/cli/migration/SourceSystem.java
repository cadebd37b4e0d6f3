package dev.attune.cli.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The systems whose exports can be imported. */
public enum SourceSystem {
    /** {@code application/cluster/file}, as {@code attune environment export} writes it. */
    ATTUNE,
    /** The export of Apollo's portal. */
    APOLLO,
    /** The export of Nacos's console. */
    NACOS,
    /** The repository of a Spring Cloud Config server. */
    SPRING;

    /** Gives each file of a source its address. */
    interface Reader {
        ImportedEnvironment read(ImportOptions options, SourceFiles source);
    }

    /** Reads a folder or zip file; {@link IllegalArgumentException} says what is wrong with it. */
    public ImportedEnvironment read(ImportOptions options, Path path) throws IOException {
        return read(options, SourceFiles.read(path));
    }

    /** Gives each file of a source its address. */
    public ImportedEnvironment read(ImportOptions options, SourceFiles source) {
        exclude(options, source);
        return reader().read(options, source);
    }

    /** Reads a source that holds the files of one application. Their paths are their names. */
    public static ImportedEnvironment readApplication(ImportOptions options, SourceFiles source, String application) {
        exclude(options, source);
        source.skipLinksToOwnFiles();
        return AttuneExport.readApplication(options, source, application);
    }

    /** Returns whether the files are an export of Attune, zipped or unpacked. */
    public static boolean isExport(ImportOptions options, SourceFiles source) {
        return !options.excludes(AttuneExport.SETTINGS) && AttuneExport.isExport(source);
    }

    private static void exclude(ImportOptions options, SourceFiles source) {
        List<String> paths = new ArrayList<>(source.files().keySet());
        Stream.concat(source.refused().stream(), source.skipped().stream()).forEach(each -> paths.add(each.path()));
        // Only a note, because a pipeline may exclude files as a precaution.
        for (String pattern : options.excludes())
            if (paths.stream().noneMatch(path -> ImportOptions.matches(pattern, path)))
                source.note("--exclude " + pattern + " matches no file.");
        source.refused().removeIf(each -> options.excludes(each.path()));
        for (Iterator<Map.Entry<String, byte[]>> all = source.files().entrySet().iterator(); all.hasNext(); ) {
            String file = all.next().getKey();
            if (!options.excludes(file)) continue;
            source.skipped().add(new SkippedFile(file, "excluded by --exclude"));
            all.remove();
        }
    }

    private Reader reader() {
        return switch (this) {
            case ATTUNE -> new AttuneExport();
            case APOLLO -> new ApolloExport();
            case NACOS -> new NacosExport();
            case SPRING -> new SpringRepository();
        };
    }

    /** Reads Attune's own layout, and refuses a source whose root could only be guessed. */
    public static ImportedEnvironment readUnambiguous(ImportOptions options, SourceFiles source) {
        ImportedEnvironment found = ATTUNE.read(options, source);
        if (AttuneExport.findSettings(source) == null)
            FolderLayout.requireKnownRoot(found.origins().values());
        return found;
    }
}
