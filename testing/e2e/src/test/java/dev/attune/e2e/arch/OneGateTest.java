package dev.attune.e2e.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import java.util.List;
import java.util.stream.Stream;

/**
 * What instances get is decided by the pointer of a file. Only the planner writes pointers, and only the write
 * pipeline uses the planner. Inside the pipeline, the compiler enforces that a plan passes the gate.
 */
@AnalyzeClasses(packages = "dev.attune", importOptions = WithoutTests.class)
@ArchTag("static")
class OneGateTest {
    private static final String PIPELINE = "dev.attune.services.pipeline";

    @ArchTest
    static void only_the_planner_writes_pointers(JavaClasses classes) {
        assertThat(callers(classes.get(Pointer.class).getMethod("encode")))
                .isNotEmpty()
                .allMatch(caller -> caller.getOwner().isEquivalentTo(FilePlanner.class));
    }

    @ArchTest
    static void only_the_pipeline_plans_a_write(JavaClasses classes) {
        List<JavaCodeUnit> writers = classes.get(FilePlanner.class).getMethods().stream()
                .filter(method -> method.getRawReturnType().isAssignableTo(FilePlan.class))
                // Moves a release that passed the gate when its rollout started.
                .filter(method -> !method.getName().equals("moveHeld"))
                .flatMap(OneGateTest::callers)
                .filter(caller -> !caller.getOwner().isEquivalentTo(FilePlanner.class))
                .toList();

        assertThat(writers)
                .isNotEmpty()
                .allMatch(caller -> caller.getOwner().getPackageName().equals(PIPELINE));
    }

    private static Stream<JavaCodeUnit> callers(JavaMethod method) {
        return method.getAccessesToSelf().stream().map(access -> access.getOrigin());
    }
}
