package dev.attune.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.manual.Page;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.model.AttuneVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the Spring guide's test in the project of "Getting started", with Spring Boot's parent and the packaged testkit. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Needs("mvn")
final class PackagedTestkitIT {
    private static final String GUIDE = "docs/use/spring.md";
    private static final Map<String, String> MODULES = Map.of(
            "attune", ".",
            "attune-model", "model",
            "attune-client", "clients/java",
            "attune-spring-boot-starter", "clients/spring-boot-starter",
            "attune-testkit", "testing/testkit");
    private static final String BOOT_TEST = "<dependency><groupId>org.springframework.boot</groupId>"
            + "<artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>";

    @TempDir
    private Path directory;

    /** This application has the oldest Netty, Jackson, SLF4J and JUnit. */
    @Test
    void guidesTest_passesOnTheOldestSpringBoot() throws Exception {
        guidesTest_passes("2.7.18", "webflux");
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, web", "4.1.2, webflux"})
    @OnlyInLongRun
    void guidesTest_passes(String boot, String webStarter) throws Exception {
        Path shop = createProject(boot, webStarter);

        MavenProjects.maven(shop, MavenProjects.createLocalRepository(directory))
                .arguments("test", "-DargLine=-XX:TieredStopAtLevel=1")
                .runOrFail();

        for (String test : List.of("ShopTest", "SliceTest", "WithoutServerTest"))
            assertThat(shop.resolve("target/surefire-reports/shop." + test + ".txt"))
                    .content()
                    .containsPattern("Tests run: [1-9], Failures: 0, Errors: 0, Skipped: 0");
    }

    private Path createProject(String boot, String webStarter) throws IOException {
        Map<String, String> files =
                new HashMap<>(Page.named("docs/start/getting-started.md").files());
        files.putAll(Page.named(GUIDE).files());
        for (String test : List.of("SliceTest.java", "WithoutServerTest.java"))
            files.put("shop/src/test/java/shop/" + test, Files.readString(Path.of("src/test/testkit", test)));
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = directory.resolve(each.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, each.getValue());
        }
        Path pom = directory.resolve("shop/pom.xml");
        String additions = BOOT_TEST + MavenProjects.readSnippet(GUIDE, "attune-testkit") + "</dependencies>"
                + MavenProjects.declareRepository(createBundle());
        Files.writeString(
                pom,
                Files.readString(pom)
                        .replaceFirst("<version>[^<]+", "<version>" + boot)
                        .replace("starter-web<", "starter-" + webStarter + "<")
                        .replace("</dependencies>", additions));
        return directory.resolve("shop");
    }

    /** Lays out the artifacts of this build like the Maven bundle, which would take minutes to build. */
    private Path createBundle() throws IOException {
        Path bundle = directory.resolve("bundle");
        for (Map.Entry<String, String> each : MODULES.entrySet()) {
            Path module = Page.root().resolve(each.getValue());
            Path folder =
                    Files.createDirectories(bundle.resolve("dev/attune/" + each.getKey() + "/" + AttuneVersion.TEXT));
            String name = each.getKey() + "-" + AttuneVersion.TEXT;
            Files.copy(module.resolve(".flattened-pom.xml"), folder.resolve(name + ".pom"));
            if (!each.getKey().equals("attune"))
                Files.copy(module.resolve("target/" + name + ".jar"), folder.resolve(name + ".jar"));
        }
        return bundle;
    }
}
