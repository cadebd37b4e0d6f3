package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.live.ReleaseSwitch;
import dev.attune.testkit.TestServer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.test.util.ReflectionTestUtils;

/** A search for copies that cannot finish never reports {@code live}. */
@Timeout(120)
@Tag("full")
final class IncompleteSearchTest {
    private static final String SOURCE = """
            package com.shop;

            import org.springframework.beans.factory.annotation.Value;

            @org.springframework.boot.autoconfigure.EnableAutoConfiguration
            @org.springframework.context.annotation.Import({Settings.class, User.class})
            public class Application {}

            class Settings { @Value("${size}") int size; }

            class User { User(Settings settings) {} }
            """;

    @Test
    void unreadableClass_makesTheStatusUnknown(@TempDir Path classes) throws Exception {
        assertUnknown(
                classes,
                context -> assertThat(
                                classes.resolve("com/shop/User.class").toFile().delete())
                        .isTrue());
    }

    @Test
    void slowSearchOfARealRelease_endsAsUnknown(@TempDir Path classes) throws Exception {
        AtomicLong nanos = new AtomicLong();
        LongSupplier clock = () -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertUnknown(classes, context -> {
            List<?> steps = (List<?>)
                    Objects.requireNonNull(ReflectionTestUtils.getField(context.getBean(ReleaseSwitch.class), "steps"));
            ReflectionTestUtils.setField(steps.get(steps.size() - 1), "nanoTime", clock);
        });
    }

    private static void assertUnknown(Path classes, Consumer<ConfigurableApplicationContext> obstacle)
            throws Exception {
        String file =
                Files.writeString(classes.resolve("Application.java"), SOURCE).toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), file))
                .isZero();
        try (TestServer server = TestServer.start();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, IncompleteSearchTest.class.getClassLoader())) {
            server.put(Started.ENVIRONMENT, "search", "application.yaml", "size: 1");
            var builder = new SpringApplicationBuilder(
                    new DefaultResourceLoader(loader), loader.loadClass("com.shop.Application"));
            try (ConfigurableApplicationContext context = Started.app(
                    "search", builder, "attune.endpoints=" + server.endpoint(), "attune.token=" + server.token())) {
                obstacle.accept(context);
                Started.release(server, context, "size: 2");

                assertThat(Started.awaitStatus(context, "size", KeyStatus.Effect.UNKNOWN))
                        .contains("could not be analyzed");
            }
        }
    }
}
