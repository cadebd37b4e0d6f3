package dev.attune.e2e.packages;

import dev.attune.e2e.manual.Page;
import dev.attune.model.AttuneVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The Maven project of "Getting started", with the Spring guide's test and the libraries of this build. */
final class ShopProject {
    private static final String GUIDE = "docs/use/spring.md";
    private static final Map<String, String> MODULES = Map.of(
            "attune", ".",
            "attune-model", "model",
            "attune-client", "clients/java",
            "attune-openfeature", "clients/openfeature",
            "attune-spring-boot-starter", "clients/spring-boot-starter",
            "attune-testkit", "testing/testkit");
    private static final String BOOT_TEST = "<dependency><groupId>org.springframework.boot</groupId>"
            + "<artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>";

    private ShopProject() {}

    /** Writes the project to {@code shop} in the directory, and returns that folder. */
    static Path create(Path directory, UnaryOperator<String> editPom) throws IOException {
        Map<String, String> files =
                new HashMap<>(Page.named("docs/start/getting-started.md").files());
        files.putAll(Page.named(GUIDE).files());
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = directory.resolve(each.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, each.getValue());
        }
        Path pom = directory.resolve("shop/pom.xml");
        String additions = BOOT_TEST + MavenProjects.readSnippet(GUIDE, "attune-testkit") + "</dependencies>"
                + MavenProjects.declareRepository(createBundle(directory.resolve("bundle")));
        Files.writeString(pom, editPom.apply(Files.readString(pom)).replace("</dependencies>", additions));
        return directory.resolve("shop");
    }

    /** Lays out the artifacts of this build like the Maven bundle, which would take minutes to build. */
    private static Path createBundle(Path bundle) throws IOException {
        for (Map.Entry<String, String> each : MODULES.entrySet()) {
            Path module = Page.root().resolve(each.getValue());
            Path folder =
                    Files.createDirectories(bundle.resolve("dev/attune/" + each.getKey() + "/" + AttuneVersion.TEXT));
            String name = each.getKey() + "-" + AttuneVersion.TEXT;
            Files.copy(module.resolve("target/.flattened-pom.xml"), folder.resolve(name + ".pom"));
            if (!each.getKey().equals("attune"))
                Files.copy(module.resolve("target/" + name + ".jar"), folder.resolve(name + ".jar"));
        }
        return bundle;
    }
}
