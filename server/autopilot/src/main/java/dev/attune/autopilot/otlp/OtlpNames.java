package dev.attune.autopilot.otlp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Translates OTLP metric names as Prometheus does, so that a name from a Prometheus dashboard also works here:
 * {@code disk.io} in {@code By/s} is {@code disk_io_bytes_per_second}.
 */
final class OtlpNames {
    private static final Map<String, String> UNITS = Map.ofEntries(
            Map.entry("1", ""),
            Map.entry("d", "days"),
            Map.entry("h", "hours"),
            Map.entry("min", "minutes"),
            Map.entry("s", "seconds"),
            Map.entry("ms", "milliseconds"),
            Map.entry("us", "microseconds"),
            Map.entry("ns", "nanoseconds"),
            Map.entry("By", "bytes"),
            Map.entry("KiBy", "kibibytes"),
            Map.entry("MiBy", "mebibytes"),
            Map.entry("GiBy", "gibibytes"),
            Map.entry("TiBy", "tibibytes"),
            Map.entry("KBy", "kilobytes"),
            Map.entry("MBy", "megabytes"),
            Map.entry("GBy", "gigabytes"),
            Map.entry("TBy", "terabytes"),
            Map.entry("m", "meters"),
            Map.entry("V", "volts"),
            Map.entry("A", "amperes"),
            Map.entry("J", "joules"),
            Map.entry("W", "watts"),
            Map.entry("g", "grams"),
            Map.entry("Cel", "celsius"),
            Map.entry("Hz", "hertz"),
            Map.entry("%", "percent"));

    private static final Map<String, String> PER =
            Map.of("s", "second", "m", "minute", "h", "hour", "d", "day", "w", "week", "mo", "month", "y", "year");

    private OtlpNames() {}

    /** The metric type, as far as it affects the name. */
    enum Kind {
        GAUGE,
        COUNTER,
        OTHER
    }

    /** Returns the Prometheus name. A suffix that the name already contains is not repeated. */
    static String name(String name, String unit, Kind kind) {
        List<String> words = words(name);
        int slash = unit.indexOf('/');
        String main = slash < 0 ? unit : unit.substring(0, slash);
        add(words, unit(main, UNITS));
        if (slash >= 0) {
            String per = unit(unit.substring(slash + 1), PER);
            if (!per.isEmpty()) add(words, "per_" + per);
        }
        if (kind == Kind.COUNTER) last(words, "total");
        if (kind == Kind.GAUGE && unit.equals("1")) last(words, "ratio");
        String joined = String.join("_", words);
        if (joined.isEmpty()) return "_";
        return Character.isDigit(joined.charAt(0)) ? "_" + joined : joined;
    }

    /** A unit in braces is an annotation, and is dropped. */
    private static String unit(String unit, Map<String, String> known) {
        String plain = unit.strip();
        if (plain.indexOf('{') >= 0 || plain.indexOf('}') >= 0) return "";
        return String.join("_", words(known.getOrDefault(plain, plain)));
    }

    private static void add(List<String> words, String word) {
        if (!word.isEmpty() && !words.contains(word)) words.add(word);
    }

    private static void last(List<String> words, String word) {
        words.removeIf(word::equals);
        words.add(word);
    }

    private static List<String> words(String name) {
        List<String> words = new ArrayList<>();
        int from = 0;
        for (int i = 0; i <= name.length(); i++) {
            if (i < name.length() && isLetterOrDigit(name.charAt(i))) continue;
            if (i > from) words.add(name.substring(from, i));
            from = i + 1;
        }
        return words;
    }

    private static boolean isLetterOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
