package dev.attune.e2e.packages;

import dev.attune.e2e.manual.Page;
import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs Maven as a user does, with the snippets of the manual. */
final class MavenProjects {
    private static final Path USERS_REPOSITORY = Path.of(System.getProperty("attune.maven.repository"));

    private MavenProjects() {}

    /** Creates a local repository without Attune. Other groups link to the user's cache, to spare their download. */
    static Path createLocalRepository(Path directory) throws IOException {
        Path repository = Files.createTempDirectory(directory, "repository");
        try (Stream<Path> groups = Files.list(USERS_REPOSITORY)) {
            for (Path group : groups.toList())
                if (!group.endsWith("dev")) Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
        }
        return repository;
    }

    static ProcessLauncher maven(Path project, Path localRepository) {
        return ProcessLauncher.of("mvn", "-q", "-B", "-Dmaven.repo.local=" + localRepository)
                .in(project)
                .environment("MAVEN_OPTS", "-XX:TieredStopAtLevel=1")
                .timeout(Duration.ofMinutes(5));
    }

    /** Returns the manual's declaration of an unpacked Maven bundle. */
    static String declareRepository(Path folder) throws IOException {
        return readSnippet("docs/start/install.md", "<repositories>")
                .replace("file:///opt/attune/repository", folder.toUri().toString());
    }

    /** Returns the first XML block of a page that contains the text. */
    static String readSnippet(String page, String text) throws IOException {
        return Pattern.compile("(?s)```xml\n(.*?)```")
                .matcher(Files.readString(Page.root().resolve(page)))
                .results()
                .map(match -> match.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }
}
