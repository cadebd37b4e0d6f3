package dev.attune.cli.command.completion;

import dev.attune.cli.command.support.BaseCommand;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code completion} command. Its scripts call it again with {@code --line} for the names on the server. */
@Command(
        description = {
            "Print a completion script for bash, zsh or fish.",
            "To load it, run: source <(attune completion), or: attune completion fish | source"
        })
public final class CompletionCommand extends BaseCommand {
    // Bash splits words at colons, so the part of the word before its last colon is removed from each name.
    private static final String BASH = """

            _complete_attune_names() {
              local line="${COMP_LINE:0:$COMP_POINT}" name
              local word="${line##* }"
              local typed="${word%"${word##*:}"}"
              [ -n "${ZSH_VERSION-}" ] && typed=
              COMPREPLY=()
              if [[ $word != -* && $line == *" "*" "* ]]; then
                while IFS= read -r name; do
                  COMPREPLY+=("${name#"$typed"}")
                  [[ $name == */ ]] && compopt -o nospace 2>/dev/null
                done < <("${line%% *}" completion --line="$line" 2>/dev/null)
              fi
              [ ${#COMPREPLY[@]} -gt 0 ] || _complete_attune "$@"
            }
            complete -F _complete_attune_names -o default ${ZSH_VERSION:+-o} ${ZSH_VERSION:+nospace} attune
            """;

    private static final String FISH = """
            function __attune_complete
              set -l line (commandline -cp)
              set -g __attune_names (attune completion --line="$line" 2>/dev/null)
              test (count $__attune_names) -gt 0
            end
            complete -c attune -n __attune_complete -f -a '$__attune_names'
            """;

    enum Shell {
        bash,
        zsh,
        fish
    }

    @CommandLine.Spec
    @Nullable CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "SHELL",
            description = "${COMPLETION-CANDIDATES} (default: a script for bash and zsh).")
    Shell shell = Shell.bash;

    @Option(
            names = "--line",
            hidden = true,
            paramLabel = "TEXT",
            description = "Print the completions of the last word of this command line.")
    @Nullable String line;

    @Override
    public Integer call() throws IOException {
        CommandSpec root = Objects.requireNonNull(spec).root();
        if (line != null) new WordCompleter(context).complete(root, line).forEach(context.terminal()::print);
        else
            context.terminal()
                    .out()
                    .print(shell == Shell.fish ? FISH : AutoComplete.bash("attune", root.commandLine()) + BASH);
        return 0;
    }
}
