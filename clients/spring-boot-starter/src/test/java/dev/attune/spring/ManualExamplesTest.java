package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the manual shows as Java compiles as it stands there. */
@Tag("full")
class ManualExamplesTest {
    private static final Path MANUAL = Path.of("../..");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .*;$");

    /** What examples leave out: imports, and the objects that they work with. */
    private static final String AROUND = """
            import static org.assertj.core.api.Assertions.assertThat;
            import dev.attune.client.*;
            import dev.attune.client.config.*;
            import dev.attune.client.kv.*;
            import dev.attune.client.signal.FlagWork;
            import dev.attune.client.signal.Signals;
            import dev.attune.model.*;
            import dev.attune.model.config.*;
            import dev.attune.model.kv.*;
            import dev.attune.openfeature.*;
            import dev.attune.spring.adapter.*;
            import dev.attune.spring.live.*;
            import dev.attune.testkit.*;
            import dev.attune.testkit.spring.*;
            import dev.openfeature.sdk.Client;
            import dev.openfeature.sdk.ImmutableContext;
            import dev.openfeature.sdk.OpenFeatureAPI;
            import jakarta.validation.constraints.*;
            import java.nio.file.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.*;
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.extension.ExtendWith;
            import org.springframework.beans.factory.annotation.*;
            import org.springframework.boot.context.properties.*;
            import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
            import org.springframework.boot.test.context.SpringBootTest;
            import org.springframework.context.event.EventListener;
            import org.springframework.stereotype.*;
            import org.springframework.validation.annotation.Validated;
            %s
            class Example%s {
                record Pool(int size) {}
                interface Resizable {
                    Optional<String> canBecome(ConfigChange change);
                    void become(ConfigChange change);
                }
                interface Limiter {
                    int permits();
                    void resize(int permits);
                }
                interface Whitelist { List<String> getPaths(); }
                interface Server { void stopGracefully(); }
                Server startServer(Config config) { return () -> {}; }
                org.slf4j.Logger log;
                AttuneClient client;
                Config config;
                Resizable pool;
                Queue<String> queue;
                void example() throws Exception {
                    %s
                }
            }
            """;

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(int number, String text) {
            super(URI.create("string:///Example" + number + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static List<JavaFileObject> examples() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(MANUAL.resolve("README.md")));
        try (Stream<Path> docs = Files.walk(MANUAL.resolve("docs"))) {
            docs.filter(each -> each.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        List<JavaFileObject> sources = new ArrayList<>();
        for (Path page : pages) {
            Matcher example = EXAMPLE.matcher(Files.readString(page));
            while (example.find()) sources.add(source(sources.size(), example.group(1)));
        }
        return sources;
    }

    private static Source source(int number, String example) {
        String imports =
                IMPORT.matcher(example).results().map(found -> found.group()).collect(Collectors.joining("\n"));
        // Spring and the SDK both have one.
        if (example.contains("@ConfigurationProperties"))
            imports += "\nimport org.springframework.boot.context.properties.bind.DefaultValue;";
        String body = IMPORT.matcher(example)
                .replaceAll("")
                .replaceAll("(?m)^public ", "")
                .replace("…", "");
        return new Source(number, AROUND.formatted(imports, number, body));
    }

    @Test
    void everyExample_compiles(@TempDir Path classes) throws IOException {
        List<JavaFileObject> examples = examples();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();

        String classPath = System.getProperty("java.class.path")
                + File.pathSeparator
                + System.getProperty("attune.openfeature.jar");
        List<String> options = List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", classes.toString());

        boolean compiled =
                compiler.getTask(said, null, null, options, null, examples).call();

        assertThat(examples).hasSizeGreaterThan(5);
        assertThat(compiled).as(said.toString()).isTrue();
    }
}
