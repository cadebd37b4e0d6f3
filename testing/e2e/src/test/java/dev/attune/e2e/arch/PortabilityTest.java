package dev.attune.e2e.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.attune.e2e.manual.Page;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps calls and commands that fail on Windows or macOS out of the product and its manual. */
@AnalyzeClasses(packages = "dev.attune", importOptions = WithoutTests.class)
@ArchTag("static")
class PortabilityTest {
    /** The agent and the demo refuse to start on Windows, and the last three are Attune's own test tools. */
    private static final DescribedPredicate<JavaClass> PORTABLE = JavaClass.Predicates.resideOutsideOfPackages(
            "dev.attune.model.os",
            "dev.attune.cli.agent",
            "dev.attune.examples.demo",
            "dev.attune.harness..",
            "dev.attune.e2e..",
            "dev.attune.bench..");

    private static final Pattern GNU_OR_OPENSSL_3 =
            Pattern.compile("\\b(sed -i|readlink -f|date -d|stat -c|base64 -w|grep -P)|-copy_extensions");

    @ArchTest
    static final ArchRule only_one_class_creates_private_files = noClasses()
            .that(PORTABLE)
            .should()
            .dependOnClassesThat()
            .haveNameMatching("java\\.nio\\.file\\.attribute\\.(Posix|Acl).*")
            .orShould()
            .callMethodWhere(DescribedPredicate.describe("it relies on a POSIX mode", PortabilityTest::reliesOnMode))
            .because("Windows has no POSIX modes; use PrivatePaths");

    @ArchTest
    static final ArchRule only_one_class_fsyncs_folders = noClasses()
            .that(PORTABLE)
            .should()
            .callMethodWhere(DescribedPredicate.describe("a reader is fsynced", PortabilityTest::fsyncsReadOnlyChannel))
            .because("Windows cannot open a folder; use DirectorySync");

    @ArchTest
    static final ArchRule only_one_class_reads_the_host_name = noClasses()
            .that(PORTABLE)
            .should()
            .callMethod(InetAddress.class, "getLocalHost")
            .because("it can take five seconds on a Mac; use LocalHostName");

    @ArchTest
    static void commands_need_neither_gnu_tools_nor_openssl_3(JavaClasses unused) throws IOException {
        List<Path> files = new ArrayList<>(List.of(Page.root().resolve("dist/release")));
        try (Stream<Path> pages = Files.walk(Page.root().resolve("docs"))) {
            // That guide installs the Debian package on the workstation.
            pages.filter(page -> page.toString().endsWith(".md") && !page.endsWith("production.md"))
                    .forEach(files::add);
        }

        for (Path file : files)
            assertThat(Files.readAllLines(file)).as("%s", file).noneMatch(GNU_OR_OPENSSL_3.asPredicate());
    }

    /** On Windows, a temporary file is private only in the user's own temporary folder. */
    private static boolean reliesOnMode(JavaMethodCall call) {
        return call.getTarget()
                .getFullName()
                .matches("java\\.nio\\.file\\.Files\\.(.etPosix|createTemp\\w+\\(java\\.nio\\.file\\.Path).*");
    }

    private static boolean fsyncsReadOnlyChannel(JavaMethodCall call) {
        return call.getTargetOwner().isEquivalentTo(FileChannel.class)
                && call.getName().equals("force")
                && call.getOrigin().getMethodCallsFromSelf().stream()
                        .anyMatch(other -> other.getName().equals("open"))
                && call.getOrigin().getFieldAccesses().stream()
                        .noneMatch(access -> access.getName().equals("WRITE"));
    }
}
