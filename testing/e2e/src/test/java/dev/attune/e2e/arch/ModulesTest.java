package dev.attune.e2e.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The allowed dependencies between modules. A module is named by its package below {@code dev.attune}. */
@AnalyzeClasses(packages = "dev.attune", importOptions = WithoutTests.class)
@ArchTag("static")
class ModulesTest {
    private static final Map<String, Set<String>> MAY_USE = Map.ofEntries(
            entry("model", Set.of()),
            entry("store", Set.of("model")),
            entry("consensus", Set.of("model")),
            entry("storage", Set.of("model", "consensus", "store")),
            entry("transport", Set.of("model", "consensus")),
            entry("consensus.raft", Set.of("model", "consensus", "storage", "transport")),
            entry("consensus.paxos", Set.of("model", "consensus", "storage", "transport")),
            entry("access", Set.of("model")),
            entry("api", Set.of()),
            entry("harness", Set.of()),
            entry("http", Set.of("model", "api", "access")),
            entry("config", Set.of("model")),
            entry("rollout", Set.of("model")),
            entry("signals", Set.of("model")),
            entry("health", Set.of("model", "signals")),
            entry("tuning", Set.of("model", "signals", "health")),
            entry("client", Set.of("model")),
            entry(
                    "services",
                    Set.of(
                            "model",
                            "api",
                            "access",
                            "http",
                            "store",
                            "consensus",
                            "config",
                            "rollout",
                            "signals",
                            "health",
                            "tuning")),
            entry(
                    "workflows",
                    Set.of(
                            "model",
                            "api",
                            "access",
                            "http",
                            "store",
                            "consensus",
                            "config",
                            "rollout",
                            "signals",
                            "health",
                            "tuning",
                            "services")),
            entry(
                    "autopilot",
                    Set.of(
                            "model",
                            "store",
                            "consensus",
                            "config",
                            "rollout",
                            "signals",
                            "health",
                            "tuning",
                            "api",
                            "access",
                            "http",
                            "services")),
            entry(
                    "server",
                    Set.of(
                            "model",
                            "store",
                            "consensus",
                            "storage",
                            "transport",
                            "consensus.raft",
                            "consensus.paxos",
                            "config",
                            "rollout",
                            "signals",
                            "health",
                            "tuning",
                            "api",
                            "access",
                            "http",
                            "services",
                            "workflows")),
            entry("console", Set.of("model", "http")),
            entry("facades", Set.of("model", "store", "config", "api", "access", "http", "services")),
            entry("simulator", Set.of("model", "store", "consensus", "consensus.paxos", "config", "rollout", "client")),
            entry("openfeature", Set.of("model", "client")),
            entry("spring", Set.of("model", "client", "openfeature")),
            entry("cli", Set.of("model", "api", "client", "config")));

    /** The longest prefix first. */
    private static final List<String> MODULES = List.of(
            "consensus.raft",
            "consensus.paxos",
            "model",
            "store",
            "consensus",
            "storage",
            "transport",
            "config",
            "rollout",
            "signals",
            "health",
            "tuning",
            "client",
            "api",
            "access",
            "http",
            "services",
            "workflows",
            "autopilot",
            "server",
            "console",
            "facades",
            "simulator",
            "openfeature",
            "spring",
            "harness",
            "cli");

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.attune.(**)").should().beFreeOfCycles();

    /** A class file does not name the class of a constant that the compiler has inlined, but the imports of its source do. */
    @ArchTest
    static void imports_in_the_sources_follow_the_same_rules(JavaClasses unused) throws IOException {
        Map<String, Set<String>> imports = new HashMap<>();
        for (ModuleRow row : moduleTable())
            if (!row.module().isEmpty())
                for (Path file : listSources(row)) {
                    String source = Files.readString(file);
                    for (String own : findAll("(?m)^package (\\S+);", source)) {
                        Set<String> used = imports.computeIfAbsent(own, none -> new HashSet<>());
                        used.addAll(findAll("(?m)^import (?:static )?(dev\\.attune[a-z0-9.]*)\\.[A-Z]", source));
                        used.remove(own);
                    }
                }
        assertThat(imports).isNotEmpty();
        imports.forEach(
                (own, used) -> assertThat(used).as(own).noneMatch(other -> isForbidden(module(own), module(other))));
        assertThat(selectCycles(imports)).isEmpty();
    }

    @ArchTest
    static void modules_depend_only_on_what_the_design_allows(JavaClasses classes) {
        MAY_USE.forEach((module, allowed) -> noClasses()
                .that(in(Set.of(module)))
                .should()
                .dependOnClassesThat(outside(module))
                .because("module " + module + " may depend on " + allowed + " only")
                .allowEmptyShould(true)
                .check(classes));
    }

    @ArchTest
    static final ArchRule the_sdk_and_the_model_need_nothing_but_the_jdk = noClasses()
            .that()
            .resideInAnyPackage("dev.attune.client..", "dev.attune.model..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "java..",
                    "javax.net..",
                    "javax.crypto..",
                    "dev.attune.client..",
                    "dev.attune.model..",
                    "org.jspecify..");

    @ArchTest
    static void the_architecture_page_lists_these_modules_and_rules(JavaClasses unused) throws IOException {
        List<String> folders = new ArrayList<>();
        Map<String, Set<String>> rules = new HashMap<>();
        for (ModuleRow row : moduleTable()) {
            folders.add(row.folder());
            assertThat(root().resolve(row.folder()).resolve("pom.xml"))
                    .content()
                    .contains("\n  <artifactId>" + row.artifact() + "</artifactId>");
            if (!row.module().isEmpty()) rules.put(row.module(), row.mayImport());
        }

        assertThat(rules).isEqualTo(MAY_USE);
        assertThat(folders)
                .containsExactlyInAnyOrderElementsOf(
                        findAll("<module>(.+)</module>", Files.readString(root().resolve("pom.xml"))));
    }

    /** Checks the allowed imports, which include all actual imports. */
    @ArchTest
    static void top_level_folders_have_no_import_cycle(JavaClasses unused) throws IOException {
        Map<String, String> folderOf = new HashMap<>();
        for (ModuleRow row : moduleTable())
            folderOf.put(row.module(), row.folder().split("/", 2)[0]);
        Map<String, Set<String>> imports = new HashMap<>();
        MAY_USE.forEach((module, allowed) -> {
            Set<String> folders = imports.computeIfAbsent(folderOf.get(module), folder -> new HashSet<>());
            for (String other : allowed) folders.add(folderOf.get(other));
            folders.remove(folderOf.get(module));
        });
        assertThat(selectCycles(imports)).isEmpty();
    }

    /** Each top-level package of the services lists the others that it may use in its Javadoc. */
    @ArchTest
    static void services_follow_the_javadoc_of_their_packages(JavaClasses classes) throws IOException {
        Path folder = root().resolve("server/services/src/main/java/dev/attune/services");
        Map<String, Set<String>> mayUse = new HashMap<>();
        try (Stream<Path> packages = Files.list(folder)) {
            for (Path each : packages.toList()) {
                List<String> rule =
                        findAll("<p>May use ([^.]+)\\.", Files.readString(each.resolve("package-info.java")));
                assertThat(rule).as("the line \"May use\" of %s", each).hasSize(1);
                mayUse.put(each.getFileName().toString(), Set.copyOf(findAll("\\{@code (\\w+)}", rule.getFirst())));
            }
        }
        assertThat(mayUse).hasSizeBetween(1, 8);
        assertThat(selectCycles(mayUse)).isEmpty();
        mayUse.forEach((own, allowed) -> forbidServices(
                classes,
                own,
                mayUse.keySet().stream().filter(other -> !other.equals(own) && !allowed.contains(other))));
    }

    @ArchTest
    static void a_step_of_a_write_uses_no_later_step(JavaClasses classes) {
        List<String> steps =
                List.of("write.edits", "write.plan", "write.effect", "write.gate", "write.course", "write.record");
        for (int i = 0; i < steps.size(); i++)
            forbidServices(classes, steps.get(i), steps.stream().skip(i + 1L));
    }

    private static void forbidServices(JavaClasses classes, String own, Stream<String> others) {
        noClasses()
                .that()
                .resideInAPackage("dev.attune.services." + own + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others.map(other -> "dev.attune.services." + other + "..")
                        .toArray(String[]::new))
                .check(classes);
    }

    /** Returns the names that are in a cycle, or between two. */
    private static Set<String> selectCycles(Map<String, Set<String>> imports) {
        Map<String, Set<String>> left = new HashMap<>(imports);
        for (int round = left.size(); round > 0; round--) {
            Set<String> names = Set.copyOf(left.keySet());
            left.values().removeIf(used -> used.stream().noneMatch(names::contains));
            left.keySet().retainAll(left.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        }
        return left.keySet();
    }

    @ArchTest
    static void main_classes_have_unique_simple_names(JavaClasses unused) throws IOException {
        List<String> names = new ArrayList<>();
        for (ModuleRow row : moduleTable())
            for (Path file : listSources(row)) names.add(file.getFileName().toString());
        Set<String> seen = new HashSet<>();
        assertThat(names).isNotEmpty();
        assertThat(names.stream().filter(name -> !seen.add(name)).toList())
                .as("names used twice")
                .isEmpty();
    }

    /** A row of the module table in ARCHITECTURE.md. The module is empty if the row has no import rule. */
    private record ModuleRow(String folder, String artifact, String module, Set<String> mayImport) {}

    private static List<ModuleRow> moduleTable() throws IOException {
        List<ModuleRow> rows = new ArrayList<>();
        for (String line : Files.readAllLines(root().resolve("ARCHITECTURE.md"))) {
            String[] cells = line.replace("`", "").split(" *\\| *", -1);
            if (cells.length == 7 && cells[2].startsWith("attune-"))
                rows.add(new ModuleRow(cells[1], cells[2], cells[3], Set.copyOf(findAll("([\\w.]+)", cells[5]))));
        }
        return rows;
    }

    private static List<Path> listSources(ModuleRow row) throws IOException {
        Path sources = root().resolve(row.folder()).resolve("src/main/java");
        if (!Files.isDirectory(sources)) return List.of();
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.getFileName().toString().matches("\\w+\\.java"))
                    .toList();
        }
    }

    private static List<String> findAll(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static Path root() {
        Path here = Path.of("").toAbsolutePath();
        return Files.exists(here.resolve("ARCHITECTURE.md"))
                ? here
                : here.resolve("../..").normalize();
    }

    private static DescribedPredicate<JavaClass> in(Set<String> modules) {
        return DescribedPredicate.describe("in " + modules, type -> modules.contains(module(type.getPackageName())));
    }

    private static DescribedPredicate<JavaClass> outside(String module) {
        return DescribedPredicate.describe(
                "of a module other than " + MAY_USE.get(module),
                type -> isForbidden(module, module(type.getPackageName())));
    }

    private static boolean isForbidden(String module, String other) {
        return !other.isEmpty()
                && !other.equals(module)
                && !MAY_USE.getOrDefault(module, Set.of()).contains(other);
    }

    /** Returns the module of a package of ours, else the empty string. */
    private static String module(String packageName) {
        String name = packageName + ".";
        for (String module : MODULES) if (name.startsWith("dev.attune." + module + ".")) return module;
        return "";
    }
}
