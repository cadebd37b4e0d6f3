package dev.attune.cli.migration;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the YAML values that other clients convert and the starter does not, such as {@code on} and {@code 1.10}. */
final class SpelledValues {
    private static final Pattern BOOLEAN = Pattern.compile("(?i)yes|no|on|off");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?[0-9]+\\.[0-9]+");

    private SpelledValues() {}

    /** Returns a note for each file that has some. */
    static List<String> describe(ImportedEnvironment imported) {
        List<String> notes = new ArrayList<>();
        imported.files().forEach((file, content) -> {
            if (Format.of(file.file()) != Format.YAML) return;
            Set<String> keys = findKeys(
                    Document.storedOrBinary(file.file(), Format.YAML, Bytes.wrap(content), ParseLimits.DEFAULT));
            if (!keys.isEmpty())
                notes.add(file.application() + "/" + file.file() + ": read as a string, " + StarterAdvisor.join(keys)
                        + " would change, because the starter keeps the spelling of booleans and decimals");
        });
        return notes.stream().distinct().toList();
    }

    private static Set<String> findKeys(Document document) {
        Set<String> keys = new TreeSet<>();
        for (Part part : document.documents())
            part.keys().forEach((key, value) -> {
                if (isConverted(value) && occursUnquoted(value, document.text())) keys.add(key);
            });
        return keys;
    }

    private static boolean isConverted(String value) {
        return BOOLEAN.matcher(value).matches()
                || (DECIMAL.matcher(value).matches()
                        && !Double.toString(Double.parseDouble(value)).equals(value));
    }

    private static boolean occursUnquoted(String value, String text) {
        return Pattern.compile("[-:,\\[]\\s*" + Pattern.quote(value) + "(?![^\\s,\\]}])")
                .matcher(text)
                .find();
    }
}
