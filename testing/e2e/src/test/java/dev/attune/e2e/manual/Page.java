package dev.attune.e2e.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual. An indented block contains one command per line; a line with deeper indentation continues the
 * previous command. A fenced block that names a file, as in {@code ```yaml app.yaml}, is the content of that file.
 * Any other {@code text} or {@code json} block directly below commands is their output.
 *
 * @param name its path in the project
 * @param commands in their order
 * @param files texts by their names
 * @param outputs the output shown for blocks of commands
 * @param prose all lines that are no block
 */
public record Page(
        String name,
        List<String> commands,
        Map<String, String> files,
        List<ExpectedOutput> outputs,
        List<String> prose) {
    private static final String FENCE = "```";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final int CODE_INDENT = 4;

    /** Returns the project's root directory. */
    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        return Files.isDirectory(here.resolve("docs"))
                ? here
                : here.resolve("../..").normalize();
    }

    /** Returns all Markdown pages in the root directory and in {@code docs}. */
    static List<Page> all() throws IOException {
        Path root = root();
        List<Page> pages = new ArrayList<>();
        try (Stream<Path> top = Files.list(root);
                Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            for (Path each : Stream.concat(top, docs).sorted().toList())
                if (each.toString().endsWith(".md"))
                    pages.add(read(root.relativize(each).toString(), Files.readString(each)));
        }
        if (pages.stream().noneMatch(page -> page.name().startsWith("docs/start/")))
            throw new IOException("the manual was not found in " + root);
        return pages;
    }

    /** Reads the page at this path in the project. */
    public static Page named(String name) throws IOException {
        return read(name, Files.readString(root().resolve(name)));
    }

    /** Reads the part of a page above a heading, or all of it if it has no such heading. */
    public static Page namedUpTo(String name, String heading) throws IOException {
        String text = Files.readString(root().resolve(name));
        int end = text.indexOf("\n" + heading + "\n");
        return read(name, end < 0 ? text : text.substring(0, end));
    }

    /** Returns the code spans in one column of all tables. The first column is 1. */
    List<String> codeInColumn(int column) {
        return prose.stream()
                .filter(line -> line.startsWith("|"))
                .map(line -> line.split("(?<!\\\\)\\|", -1))
                .filter(cells -> column < cells.length)
                .flatMap(cells -> CODE.matcher(cells[column]).results())
                .map(match -> match.group(1))
                .toList();
    }

    static Page read(String name, String text) {
        Page page = new Page(name, new ArrayList<>(), new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
        List<String> lines = text.lines().toList();
        int block = 0;
        int firstCommand = 0;
        boolean afterBlank = true;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            int indent = line.length() - line.stripLeading().length();
            if (line.startsWith(FENCE)) {
                int end = i + 1;
                while (!lines.get(end).equals(FENCE)) end++;
                String[] opening = line.split(" ", 2);
                if (opening.length == 2)
                    page.files.put(opening[1], String.join("\n", lines.subList(i + 1, end)) + "\n");
                else if (block > 0 && line.matches("```(text|json)"))
                    page.outputs.add(
                            new ExpectedOutput(firstCommand, page.commands.size() - 1, lines.subList(i + 1, end)));
                block = 0;
                i = end;
            } else if (!line.isBlank() && indent >= CODE_INDENT && (block > 0 || afterBlank)) {
                if (!afterBlank && indent > block) {
                    page.commands.add(page.commands.remove(page.commands.size() - 1) + "\n" + line.strip());
                } else {
                    if (afterBlank) firstCommand = page.commands.size();
                    block = indent;
                    page.commands.add(line.strip());
                }
            } else {
                if (!line.isBlank()) block = 0;
                page.prose.add(line);
            }
            afterBlank = line.isBlank();
        }
        return page;
    }
}
