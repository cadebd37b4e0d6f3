package dev.attune.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the Spring guide's test in the project of "Getting started", with Spring Boot's parent and the packaged testkit. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Needs("mvn")
final class PackagedTestkitIT {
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
        Path shop = ShopProject.create(
                directory,
                pom -> pom.replaceFirst("<version>[^<]+", "<version>" + boot)
                        .replace("starter-web<", "starter-" + webStarter + "<"));
        for (String test : List.of("SliceTest.java", "WithoutServerTest.java"))
            Files.copy(
                    Path.of("src/test/testkit", test),
                    shop.resolve("src/test/java/shop").resolve(test));
        return shop;
    }
}
