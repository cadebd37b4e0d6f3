package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.HelpExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that {@code docs/reference/commands.md} matches the commands. With {@code -Dmanual.update=true}, regenerates it. */
@Tag("static")
final class ManualCommandReferenceTest {
    private static final String REGENERATE = "mvn package -pl testing/e2e -am -Dtest=ManualCommandReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dmanual.update=true";

    @Test
    void commandReference_matchesTheCommands() throws IOException {
        Path page = Page.root().resolve("docs/reference/commands.md");
        String expected = CommandReference.render(REGENERATE);
        if (Boolean.getBoolean("manual.update")) Files.writeString(page, expected);

        assertThat(expected).contains("`attune cluster doctor`", "`--if-release ");
        assertThat(page)
                .as("docs/reference/commands.md is out of date; regenerate it with: %s", REGENERATE)
                .hasContent(expected);
    }

    @Test
    void everyCommand_hasAnExample() {
        var withoutExample = CommandReference.listCommands(
                        CommandReference.createCommandTree().getCommandSpec())
                .filter(command -> command.userObject() instanceof BaseCommand)
                .filter(command -> HelpExamples.find(command).isEmpty())
                .map(CommandSpec::qualifiedName);

        assertThat(withoutExample)
                .as("commands that are missing from examples.txt")
                .isEmpty();
    }
}
