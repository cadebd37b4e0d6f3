package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Each document of each file is a property source of its own, at the start and after releases. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class SourcesTest {
    @Configuration
    @EnableAutoConfiguration
    static class Application {}

    private static List<String> list(ConfigurableApplicationContext context, String name) {
        return Binder.get(context.getEnvironment())
                .bind(name, Bindable.listOf(String.class))
                .orElse(List.of());
    }

    private static String value(ConfigurableApplicationContext context, String name) {
        return context.getEnvironment().getProperty(name, "none");
    }

    @Test
    void documentForAProfile_hidesNoOtherOne_andFilesForProfilesCountWithThem(TestServer server) {
        server.put("test", "sources", "application.yaml", "a: 1\nhosts: [a, b, c]\n");
        server.put(
                "test",
                "sources",
                "cache.properties",
                "cache.size=1\n#---\nspring.config.activate.on-profile=blue\ncache.size=2\n");
        server.put("test", "sources", "db.yaml", "db.url: plain\n");
        server.put("test", "sources", "db-blue.yaml", "db.url: blue\nhosts: [x]\n");
        server.put("test", "sources", "feature-flags.yaml", "flag: on\n");
        try (ConfigurableApplicationContext plain = app(server, "sources", Application.class)) {
            assertThat(value(plain, "a")).isEqualTo("1");
            assertThat(value(plain, "cache.size")).isEqualTo("1");
            assertThat(value(plain, "db.url")).isEqualTo("plain");
            assertThat(value(plain, "flag")).isEqualTo("true");
            assertThat(list(plain, "hosts")).containsExactly("a", "b", "c");
        }
        try (ConfigurableApplicationContext blue =
                app(server, "sources", Application.class, "spring.profiles.active=blue")) {
            assertThat(value(blue, "cache.size")).isEqualTo("2");
            assertThat(value(blue, "db.url")).isEqualTo("blue");
            assertThat(list(blue, "hosts")).containsExactly("x");
        }
    }

    @Test
    void profileDocumentOfAnImport_isCheckedAndApplied(TestServer server) throws Exception {
        String shared = "size: 1\n---\nspring.config.activate.on-profile: blue\nsize: ";
        server.put("test", "common", "application.yaml", shared + 2);
        Started.rest(server)
                .call("PUT", "/api/v1/envs/test/apps/common/files/application.yaml/settings", "{\"public\": true}");
        server.put("test", "importer", "application.yaml", "attune.import: common/application.yaml\n");

        try (ConfigurableApplicationContext context =
                app(server, "importer", MaskedSecretTest.Shop.class, "spring.profiles.active=blue")) {
            server.put("test", "common", "application.yaml", shared + 3);

            Started.until(() -> context.getBean(MaskedSecretTest.Shop.class).size == 3);
            assertThat(server.assertRefused("test", "common", "application.yaml", shared + "many"))
                    .contains("size");
        }
    }

    @Test
    void releaseWithOtherDocuments_isReadAsAStartWouldReadIt(TestServer server) throws Exception {
        server.put("test", "documents", "application.yaml", "a: 1\n");
        try (ConfigurableApplicationContext context =
                app(server, "documents", Application.class, "spring.profiles.active=blue", "c=command line")) {
            server.put("test", "documents", "application.properties", """
                    a=2
                    b=2
                    c=2
                    #---
                    a=3
                    hosts[0]=x
                    #---
                    spring.config.activate.on-profile=green
                    a=4
                    #---
                    spring.config.activate.on-profile=blue & !green
                    b=5
                    """);
            until(() -> value(context, "a").equals("3"));
            assertThat(value(context, "b")).isEqualTo("5");
            assertThat(value(context, "c")).isEqualTo("command line");

            server.put("test", "documents", "later.yaml", "hosts: [a, b]\nlast: 1\n");
            until(() -> value(context, "last").equals("1"));
            assertThat(list(context, "hosts")).containsExactly("x");
            server.put("test", "documents", "application-blue.yaml", "a: blue\n");
            until(() -> value(context, "a").equals("blue"));
            server.put("test", "documents", "application.properties", "only=1\n");
            until(() -> value(context, "only").equals("1"));
            assertThat(value(context, "b")).isEqualTo("bundled");
            assertThat(list(context, "hosts")).containsExactly("a", "b");
        }
    }

    @Test
    void emptyMap_isBoundAsOne(TestServer server) {
        server.put("test", "empty", "application.yaml", "labels: {}\n");
        server.put("test", "empty", "more.json", "{\"more\": {}}");
        try (ConfigurableApplicationContext context = app(server, "empty", Application.class)) {
            for (String name : List.of("labels", "more"))
                assertThat(Binder.get(context.getEnvironment())
                                .bind(name, Bindable.mapOf(String.class, String.class))
                                .orElse(Map.of()))
                        .isEmpty();
        }
    }

    @Test
    void placeholders_areLeftToTheProgram(TestServer server) throws Exception {
        server.put("test", "left", "other.yaml", "there: elsewhere\n");
        server.put("test", "left", "application.yaml", """
                host: dev
                url: http://${host}/${DB_NAME:none}
                id: ${random.uuid}
                me: ${spring.application.name}
                text: $${host}
                from: ${left/other.yaml#there}
                """);
        server.put("test", "left", "application-prod.yaml", "host: prod\n");
        try (ConfigurableApplicationContext context =
                app(server, "left", Application.class, "spring.profiles.active=prod", "DB_NAME=orders")) {
            assertThat(value(context, "url")).isEqualTo("http://prod/orders");
            assertThat(value(context, "id")).hasSize(36);
            assertThat(value(context, "me")).isEqualTo("left");
            assertThat(value(context, "text")).isEqualTo("${host}");
            assertThat(value(context, "from")).isEqualTo("elsewhere");
            server.put("test", "left", "application-prod.yaml", "host: new\n");
            until(() -> value(context, "url").equals("http://new/orders"));
        }
    }
}
