package dev.attune.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.apply.VoteResponse;
import dev.attune.client.config.Config;
import dev.attune.model.config.KeyStatus;
import dev.attune.testkit.TestServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.util.ReflectionTestUtils;

/** Compares the forecast and the status of a key with its real effect, for each row of {@code idioms/table.txt}. */
@Timeout(600)
@Tag("full")
final class IdiomsTest {
    private static final String APPLICATION = """
            package com.shop;
            import static com.shop.Application.bean;
            import static org.library.Library.*;
            import dev.attune.spring.live.Live;
            import jakarta.annotation.PostConstruct;
            import java.util.*;
            import java.util.function.*;
            import org.apache.commons.logging.*;
            import org.springframework.beans.BeanUtils;
            import org.springframework.beans.factory.*;
            import org.springframework.beans.factory.annotation.*;
            import org.springframework.boot.CommandLineRunner;
            import org.springframework.boot.context.event.ApplicationReadyEvent;
            import org.springframework.boot.context.properties.*;
            import org.springframework.cloud.context.config.annotation.RefreshScope;
            import org.springframework.context.annotation.*;
            import org.springframework.context.event.EventListener;
            import org.springframework.core.env.Environment;
            import org.springframework.stereotype.Component;

            @org.springframework.boot.autoconfigure.EnableAutoConfiguration
            @Import({org.library.Library.class, CASES})
            public class Application {
                static <T> T bean(Class<T> type) { return context.getBean(type); }
                static <T> T bean(String name, Class<T> type) { return context.getBean(name, type); }
            }
            """;
    private static final String HOLDER = """
            @Autowired Settings s;
            @Component("settingsID") SCOPE ON_CLASS public static class Settings {
                ON_FIELD private String value;
                private String other = "";
                public String getValue() { return value; }
                public void setValue(String value) { this.value = value; }
                public String getOther() { return other; }
                MEMBERS
            }
            """;

    /** A row of the table with one kind of holder. */
    private record IdiomCase(String id, String title, String members) {
        String key() {
            return id + ".part.value";
        }

        String source() {
            return ("@Component(\"ID\") class ID {\n" + members + "\n}\n")
                    .replace("PREFIX", "ID.part")
                    .replace("ID", id);
        }

        String use(ConfigurableApplicationContext context) {
            return Objects.requireNonNull(ReflectionTestUtils.invokeMethod(context.getBean(id), "use"));
        }

        boolean expects(boolean acted, boolean live) {
            return switch (title.substring(0, title.indexOf(':'))) {
                case "copied" -> !acted && !live;
                case "current" -> acted && live;
                case "doubtful" -> acted && !live;
                case "depends" -> acted || !live;
                default -> throw new IllegalArgumentException(title);
            };
        }
    }

    @Test
    void live_isAlwaysTrue_andCoversMostValuesThatAct(@TempDir Path classes) throws Exception {
        List<IdiomCase> cases = readCases();
        compile(cases, classes);
        try (TestServer server = TestServer.start();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            server.put(Started.ENVIRONMENT, "idioms", "application.yaml", toYaml(cases, "old"));
            SpringApplicationBuilder builder = new SpringApplicationBuilder(
                    new DefaultResourceLoader(loader), loader.loadClass("com.shop.Application"));
            try (ConfigurableApplicationContext context = Started.app(
                    "idioms", builder, "attune.endpoints=" + server.endpoint(), "attune.token=" + server.token())) {
                for (IdiomCase each : cases)
                    assertThat(each.use(context)).as(each.title()).isEqualTo("old");

                // On a busy machine, the first search can time out.
                VoteResponse vote = await().forever()
                        .until(
                                () -> Started.dryRun(server, "idioms", toYaml(cases, "new")),
                                each -> !each.toString().contains("could not be analyzed"));
                Started.release(server, context, toYaml(cases, "new"));

                assertThat(vote.forecast()).hasSameSizeAs(cases).noneMatch(VoteResponse.Key::warning);
                compare(cases, vote, context);
            }
        }
    }

    private static void compare(List<IdiomCase> cases, VoteResponse vote, ConfigurableApplicationContext context)
            throws InterruptedException {
        Config config = context.getBean(Config.class);
        Started.until(() -> config.keyStatuses().size() == cases.size());
        Map<String, KeyStatus> statuses =
                config.keyStatuses().stream().collect(Collectors.toMap(KeyStatus::key, each -> each));
        Map<String, String> forecast = Objects.requireNonNull(vote.forecast()).stream()
                .collect(Collectors.toMap(VoteResponse.Key::key, VoteResponse.Key::effect));
        List<String> wrong = new ArrayList<>();
        int acting = 0;
        int trulyLive = 0;
        int falselyLive = 0;
        for (IdiomCase each : cases) {
            KeyStatus status = Objects.requireNonNull(statuses.get(each.key()));
            boolean acted = each.use(context).equals("new");
            boolean live = status.effect() == KeyStatus.Effect.LIVE;
            if (acted) acting++;
            if (live && acted) trulyLive++;
            if (live && !acted) falselyLive++;
            if (!each.expects(acted, live)
                    || !(live || status.effect().mayNeedRestart())
                    || !status.effect().label().equals(forecast.get(each.key())))
                wrong.add(each.title() + ": acted " + acted + ", forecast " + forecast.get(each.key()) + ", " + status);
        }
        System.out.println("live: " + falselyLive + " of " + (cases.size() - acting) + " copied values, " + trulyLive
                + " of " + acting + " values that act");
        assertThat(String.join("\n", wrong)).isEmpty();
        assertThat(trulyLive * 100 / acting).isGreaterThanOrEqualTo(90);
    }

    private static List<IdiomCase> readCases() throws IOException {
        List<IdiomCase> cases = new ArrayList<>();
        List<String> rows = List.of(read("table.txt").split("\n== "));
        for (String row : rows.subList(1, rows.size())) {
            String title = row.lines().findFirst().orElseThrow();
            Map<Boolean, String> lines = row.lines()
                    .skip(1)
                    .collect(Collectors.partitioningBy(
                            line -> line.startsWith("+"),
                            Collectors.mapping(line -> line.replaceFirst("^\\+", ""), Collectors.joining("\n"))));
            boolean ownHolder = row.contains("PREFIX");
            String members = (ownHolder ? "" : HOLDER.replace("MEMBERS", lines.getOrDefault(true, "")))
                    + lines.getOrDefault(false, "");
            for (String scope : members.contains("SCOPE") ? List.of("", "@RefreshScope") : List.of(""))
                for (boolean bound : ownHolder ? List.of(false) : List.of(false, true))
                    cases.add(new IdiomCase(
                            "case" + cases.size(),
                            title + " [" + scope + (bound ? " properties]" : "]"),
                            members.replace("SCOPE", scope)
                                    .replace("ON_CLASS", bound ? "@ConfigurationProperties(\"PREFIX\")" : "")
                                    .replace("ON_FIELD", bound ? "" : "@Value(\"${PREFIX.value}\")")));
        }
        return cases;
    }

    private static void compile(List<IdiomCase> cases, Path directory) throws IOException {
        String source = APPLICATION.replace(
                        "CASES",
                        cases.stream().map(each -> each.id() + ".class").collect(Collectors.joining(",")))
                + cases.stream().map(IdiomCase::source).collect(Collectors.joining());
        String[] arguments = {
            "-proc:none",
            "-parameters",
            "-d",
            directory.toString(),
            Files.writeString(directory.resolve("Application.java"), source).toString(),
            Files.writeString(directory.resolve("Library.java"), read("library.txt"))
                    .toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private static String read(String name) throws IOException {
        return new ClassPathResource("idioms/" + name).getContentAsString(UTF_8);
    }

    private static String toYaml(List<IdiomCase> cases, String value) {
        return cases.stream().map(each -> each.key() + ": " + value).collect(Collectors.joining("\n"));
    }
}
