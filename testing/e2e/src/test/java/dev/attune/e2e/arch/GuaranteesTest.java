package dev.attune.e2e.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the full run executes every test that {@code docs/reference/guarantees.md} cites. */
@Tag("static")
final class GuaranteesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern CITATION = Pattern.compile("`([A-Z]\\w+(?:Test|IT|Contract))[`.#]");

    /** The full run includes the tag {@code full}. */
    private static final Pattern EXCLUSION = Pattern.compile("@(Disabled|Enabled)\\w*|@Tag\\((?!\"full\")[^)]*\\)");

    @Test
    void everyCitedTest_existsAndIsNotExcluded() throws IOException {
        List<Path> sources = listTestSources();
        List<String> cited = CITATION.matcher(Files.readString(ROOT.resolve("docs/reference/guarantees.md")))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        assertThat(cited).contains("FaultIT", "StoreModelTest");

        List<String> problems = new ArrayList<>();
        for (String name : cited) {
            List<Path> files = name.endsWith("Contract")
                    ? findSubclasses(name, sources)
                    : sources.stream()
                            .filter(file -> file.endsWith(name + ".java"))
                            .toList();
            if (files.isEmpty()) problems.add(name + ": no such test");
            for (Path file : files)
                EXCLUSION
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> problems.add(file + ": " + found.group()));
        }
        assertThat(problems).isEmpty();
    }

    private static List<Path> findSubclasses(String contract, List<Path> sources) throws IOException {
        Pattern declaration = Pattern.compile("(extends|implements) " + contract + "\\b");
        List<Path> subclasses = new ArrayList<>();
        for (Path file : sources)
            if (declaration.matcher(Files.readString(file)).find()) subclasses.add(file);
        return subclasses;
    }

    /** Lists the tests of the modules that the build includes. */
    private static List<Path> listTestSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        var modules = Pattern.compile("<module>(.*?)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")));
        while (modules.find()) {
            Path tests = ROOT.resolve(modules.group(1)).resolve("src/test/java");
            if (!Files.isDirectory(tests)) continue;
            try (Stream<Path> files = Files.walk(tests)) {
                files.filter(file -> file.toString().matches(".*(Test|IT)\\.java"))
                        .forEach(sources::add);
            }
        }
        return sources;
    }
}
