package dev.attune.e2e.manual;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds and searches the project's Java source files. */
public final class SourceTree {
    private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", "node_modules", ".git");

    private SourceTree() {}

    /** Returns the files of a source set ({@code main} or {@code test}) below these project directories. */
    public static List<Path> find(String sourceSet, String... directories) throws IOException {
        String marker = "/src/" + sourceSet + "/java/";
        List<Path> sources = new ArrayList<>();
        var visitor = new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean skipped = !directory.toString().contains(marker)
                        && SKIPPED_DIRECTORIES.contains(String.valueOf(directory.getFileName()));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java") && file.toString().contains(marker)) sources.add(file);
                return FileVisitResult.CONTINUE;
            }
        };
        for (String directory : directories) Files.walkFileTree(Page.root().resolve(directory), visitor);
        return sources;
    }

    /** Returns the first capture group of every match in these files. */
    static Set<String> search(List<Path> sources, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Set<String> matches = new TreeSet<>();
        for (Path source : sources)
            pattern.matcher(Files.readString(source)).results().forEach(match -> matches.add(match.group(1)));
        return matches;
    }

    /** Returns the fully qualified name of the class in a source file. */
    public static String className(Path source) {
        return source.toString().replace('/', '.').replaceAll(".*\\.src\\.\\w+\\.java\\.|\\.java$", "");
    }

    /** Returns the simple name of the class in a source file. */
    static String simpleName(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }
}
