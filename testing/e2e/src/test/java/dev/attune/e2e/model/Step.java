package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * One line of a script, such as {@code 3 put route=2 ^route --emergency} or {@code 4 rollback shop @3}.
 *
 * @param number identifies the step, also after others were removed
 * @param subject the application or instance; empty if the step needs none
 * @param edit the new values, written as {@code key=2}, or as {@code key=0} to remove the key
 * @param top the keys that move to the top of their file, written as {@code ^key}
 * @param target the number of an earlier step, written as {@code @3}; 0 for none
 */
record Step(
        int number, StepKind kind, String subject, Map<Key, Integer> edit, List<Key> top, int target, Set<Flag> flags) {
    static Step parse(String line) {
        List<String> words = List.of(line.strip().split(" +", -1));
        String subject = "";
        Map<Key, Integer> edit = new EnumMap<>(Key.class);
        List<Key> top = new ArrayList<>();
        int target = 0;
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        for (String word : words.subList(2, words.size())) {
            String[] sides = word.split("=", 2);
            if (word.startsWith("--")) flags.add(Words.parse(Flag.class, word.substring(2)));
            else if (word.startsWith("^")) top.add(Words.parse(Key.class, word.substring(1)));
            else if (word.startsWith("@")) target = Integer.parseInt(word.substring(1));
            else if (sides.length == 2) edit.put(Words.parse(Key.class, sides[0]), Integer.parseInt(sides[1]));
            else subject = word;
        }
        return new Step(
                Integer.parseInt(words.get(0)),
                Words.parse(StepKind.class, words.get(1)),
                subject,
                edit,
                top,
                target,
                flags);
    }

    /** Parses steps that are separated by semicolons. */
    static List<Step> parseAll(String script) {
        return Stream.of(script.split(";", -1)).map(Step::parse).toList();
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    App app() {
        return subject.isEmpty() ? editedApps().iterator().next() : Words.parse(App.class, subject);
    }

    Instance instance() {
        return Words.parse(Instance.class, subject);
    }

    Set<App> editedApps() {
        Set<App> apps = EnumSet.noneOf(App.class);
        edit.keySet().forEach(key -> apps.add(key.app));
        top.forEach(key -> apps.add(key.app));
        return apps;
    }

    Content applyTo(Content content) {
        return content.with(edit).startingWith(top);
    }

    /** Returns the message of the step's write. */
    String message() {
        return "step-" + number;
    }

    @Override
    public String toString() {
        StringJoiner line = new StringJoiner(" ").add(number + " " + kind);
        if (!subject.isEmpty()) line.add(subject);
        edit.forEach((key, value) -> line.add(key + "=" + value));
        top.forEach(key -> line.add("^" + key));
        if (target != 0) line.add("@" + target);
        flags.forEach(flag -> line.add("--" + Words.of(flag)));
        return line.toString();
    }
}
