package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.LastRelease;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.services.base.cluster.DataFormat;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A name that the last release's manual shows may go only with an upgrade step in the changelog. {@code UpgradeIT} does this for routes. */
@Tag("static")
@Needs("git")
final class RemovedNamesTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern NAME = Pattern.compile("-{0,2}[A-Za-z]\\w*(?:-\\w+)*");
    private static final Pattern COMMAND = Pattern.compile("attune( [a-z][a-z-]*)+");

    @Test
    void everyRemovedCommand_hasAnUpgradeStep() throws Exception {
        String steps = LastRelease.readLaterChanges();
        Set<String> missing = new TreeSet<>();
        for (String code : listEarlierCode())
            COMMAND.matcher(code).results().filter(match -> match.start() == 0).forEach(match -> {
                String command = "attune";
                for (String word : match.group().substring("attune ".length()).split(" ", -1)) {
                    command += " " + word;
                    if (ManualNamesTest.isUnderstood(command)) continue;
                    if (!steps.contains("`" + command.substring("attune ".length()))) missing.add(command);
                    break;
                }
            });
        assertThat(missing).isEmpty();
    }

    /** Options, properties, variables, fields, codes and classes count as present if the product's sources or today's manual have them. */
    @Test
    void everyOtherRemovedName_hasAnUpgradeStep() throws Exception {
        Set<String> missing = listNames(String.join(" ", listEarlierCode()));
        assertThat(missing).contains("--fail-on-warning", "ATTUNE_TOKEN", "AttuneTest");

        missing.removeAll(listNames(LastRelease.readLaterChanges()));
        for (Page page : Page.all())
            if (page.name().startsWith("docs/"))
                missing.removeAll(listNames(Files.readString(Page.root().resolve(page.name()))));
        for (var source : SourceTree.find("main", "")) missing.removeAll(listNames(Files.readString(source)));

        assertThat(missing).isEmpty();
    }

    private static Set<String> listNames(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the commands and code spans of the pages for users. */
    private static List<String> listEarlierCode() throws Exception {
        List<String> code = new ArrayList<>();
        for (String name : runGit("ls-tree", "-r", "--name-only", DataFormat.LAST_RELEASE_NAME, "docs")
                .split("\n", -1)) {
            if (!name.matches("docs/(start|use|operate|migrate|reference)/.*\\.md") || name.endsWith("guarantees.md"))
                continue;
            Page page = Page.read(name, runGit("show", DataFormat.LAST_RELEASE_NAME + ":" + name));
            code.addAll(page.commands());
            CODE.matcher(String.join("\n", page.prose())).results().forEach(match -> code.add(match.group(1)));
        }
        return code;
    }

    private static String runGit(String... arguments) throws Exception {
        return ProcessLauncher.of("git").arguments(arguments).in(Page.root()).runOrFail();
    }
}
