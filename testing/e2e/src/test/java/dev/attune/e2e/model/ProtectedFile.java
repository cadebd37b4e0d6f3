package dev.attune.e2e.model;

import dev.attune.model.config.Release;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of a {@link ProtectedSequence}. Each has the keys {@code a}, {@code b} and {@code flag}. */
enum ProtectedFile {
    SHOP(App.SHOP, App.SHOP.file),
    /** A second file of that application, which only a pipeline writes. */
    SOURCE(App.SHOP, "source.yaml"),
    MAIL(App.MAIL, App.MAIL.file);

    static final Map<String, String> FIRST = Map.of("a", "1", "b", "1", "flag", "true");

    final App app;
    final String fileName;

    ProtectedFile(App app, String fileName) {
        this.app = app;
        this.fileName = fileName;
    }

    String toPath() {
        return "/apps/" + app + "/files/" + fileName;
    }

    String format(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(values).forEach((key, value) -> text.append(key + (app == App.SHOP ? ": " : "=") + value + "\n"));
        return text.toString();
    }

    /** Returns the values that each instance of the application gets. */
    List<Map<String, String>> readServed(InMemoryNode node) {
        return Stream.of(Instance.values())
                .filter(each -> each.app == app)
                .map(each -> parse(node.findServed(each, fileName).orElseThrow()))
                .toList();
    }

    private static Map<String, String> parse(Release release) {
        Map<String, String> values = new TreeMap<>();
        release.text()
                .toUtf8()
                .lines()
                .map(line -> line.split(": |=", 2))
                .forEach(parts -> values.put(parts[0], parts[1]));
        return values;
    }
}
