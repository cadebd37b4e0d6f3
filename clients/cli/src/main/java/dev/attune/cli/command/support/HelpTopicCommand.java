package dev.attune.cli.command.support;

import dev.attune.model.os.InstalledManual;
import dev.attune.model.text.SpellChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the help of a command at any depth, or a page of the installed manual. */
@Command(
        description = {
            "Show the help of a command, or a page of the manual.",
            "A command takes precedence over a page of the same name. To get that page, add its folder, as in use/agent."
        })
public final class HelpTopicCommand extends BaseCommand {
    /** The manual's folders in which a bare name is looked up. A guide takes precedence over its reference. */
    private static final List<String> FOLDERS = List.of("", "start/", "use/", "operate/", "migrate/", "reference/");

    @Parameters(paramLabel = "NAME", description = "A command or a page.")
    List<String> words = new ArrayList<>();

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        CommandLine root = spec.root().commandLine();
        List<CommandLine> commands = CommandFinder.find(root, words);
        if (commands.size() == 1) {
            commands.get(0).usage(root.getOut(), root.getColorScheme());
            return 0;
        }
        Path page = findPage().orElseThrow(() -> new ParameterException(root, describeMiss(root, commands)));
        context.terminal().print(Files.readString(page));
        return 0;
    }

    private Optional<Path> findPage() {
        String name = String.join("-", words).replaceFirst("\\.md$", "");
        if (!name.matches("[\\w-]+(/[\\w-]+)*")) return Optional.empty();
        return InstalledManual.findFolder().stream()
                .flatMap(manual -> FOLDERS.stream().map(folder -> manual.resolve(folder + name + ".md")))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private String describeMiss(CommandLine root, List<CommandLine> commands) {
        String name = String.join(" ", words);
        if (!commands.isEmpty()) return "several commands are called '" + name + "': " + CommandFinder.join(commands);
        List<String> names = CommandFinder.listVisible(root)
                .flatMap(each -> Stream.of(each.getCommandName(), CommandFinder.join(List.of(each))))
                .toList();
        return "no command or page is called '" + name + "'"
                + SpellChecker.findNearest(name, names)
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElse("");
    }
}
