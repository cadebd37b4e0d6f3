package dev.attune.services.write.undo;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.http.RequestWarnings;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ReferenceBinder;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns if an undo that keeps later writes leaves a placeholder of its file without the definition that the file had. */
final class UndefinedPlaceholders {
    private static final Pattern WITHOUT_DEFAULT = Pattern.compile("(?<![$\\\\])\\$\\{([\\w.-]{1,200})}");
    private static final Pattern WORD = Pattern.compile("(?<![\\w.{-])[\\w.-]++");
    private static final int NAMES_MAX = 10_000;

    private UndefinedPlaceholders() {}

    static void warn(FileSnapshot snapshot, Document before, Document current, Document result) {
        Set<String> open = listUsed(result);
        if (open.isEmpty()) return;
        listDefined(result).forEach(open::remove);
        Set<String> lost = Stream.concat(listDefined(before), listDefined(current))
                .filter(open::contains)
                .collect(Collectors.toSet());
        for (String name : ReferenceBinder.findUnresolved(snapshot, lost))
            RequestWarnings.add(
                    WarningCode.PLACEHOLDER_UNDEFINED, snapshot.file() + ": the undo leaves ${" + name + "} undefined");
    }

    private static Set<String> listUsed(Document content) {
        return listTexts(content)
                .filter(each -> each.contains("${"))
                .flatMap(each -> WITHOUT_DEFAULT.matcher(each).results())
                .map(each -> each.group(1))
                .distinct()
                .limit(NAMES_MAX)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Text and XML have many ways to define a name, so any word outside a placeholder counts. */
    private static Stream<String> listDefined(Document content) {
        Stream<String> keys = content.documents().stream().flatMap(part -> part.keys().keySet().stream());
        if (content.keys() != null && content.format() != Format.XML) return keys;
        return Stream.concat(keys, WORD.matcher(content.text()).results().map(MatchResult::group));
    }

    private static Stream<String> listTexts(Document content) {
        return content.keys() == null
                ? Stream.of(content.text())
                : content.documents().stream().flatMap(part -> part.keys().values().stream());
    }
}
