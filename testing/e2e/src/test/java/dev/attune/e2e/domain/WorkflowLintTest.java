package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.manual.Page;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lints the example for GitHub Actions, and the project's own workflows. */
@Tag("full")
@Needs("actionlint")
final class WorkflowLintTest {
    @Test
    void workflows_passActionlint() throws Exception {
        // The result must not depend on which other linters are installed.
        ProcessResult result = ProcessLauncher.of(
                        "bash",
                        "-O",
                        "nullglob",
                        "-c",
                        "actionlint -shellcheck= -pyflakes= examples/pipelines/github-actions.yml .github/workflows/*.y*ml")
                .in(Page.root())
                .run();

        assertThat(result.code()).as(result.text()).isZero();
    }
}
