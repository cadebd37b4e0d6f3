package dev.attune.harness.junit;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates YAML with odd scalars, lists, anchors, merges and documents for the profiles {@code blue} and {@code green}. Not thread-safe. */
public final class GeneratedYaml {
    private static final List<String> SCALARS = List.of("""
            yes no on off Yes No On Off YES NO ON OFF true false True FALSE y n 'no' "on" 'true' \
            0 7 -7 +7 0644 08 0o17 0x1F 0b1010 1_000 22:30 4294967296 9223372036854775808 '5' '0644' \
            1.0 1.5 1.10 -2.50 +1.5 00.5 0.0001 12345678.9 0.1234567890123456789 .5 5. 1e3 1.5e-3 1_0.50 1:30.5 '1.10' 1.2.3 \
            ~ null '' 'null' 2020-01-02 text 欢迎🚀 10s""".split(" "));
    private static final List<String> CONDITIONS = List.of("blue", "green", "'!blue'", "'blue & green'");

    private final Random random;

    public GeneratedYaml(long seed) {
        random = new Random(seed);
    }

    /** Returns a file with one document. A key has the same shape in all files. */
    public String nextDocument() {
        StringBuilder text = new StringBuilder("gen:\n  first: &first " + scalar() + " # no\n");
        text.append("  base: &base\n    a: " + scalar() + "\n    b: " + scalar() + "\n");
        Stream.of(
                        "alias: *first",
                        "merged:\n    <<: *base\n    b: " + scalar(),
                        "one: " + scalar(),
                        "two:\n    " + scalar(),
                        "dotted.name: " + scalar(),
                        "flow: {a: " + scalar() + ", b: " + scalar() + "}",
                        "inline: [" + scalars(", ") + "]",
                        "block:\n  - " + scalars("\n  - "),
                        "objects:\n  - a: " + scalar() + "\n    b: [" + scalars(",") + "]\n  - *base",
                        "lines: |\n    a: no\n    b: 1.10")
                .filter(each -> random.nextInt(3) > 0)
                .forEach(each -> text.append("  ").append(each).append('\n'));
        return text.toString();
    }

    /** Returns a file with a general document and some for profiles. */
    public String nextFile() {
        StringBuilder text = new StringBuilder(nextDocument());
        for (String each : CONDITIONS)
            if (random.nextBoolean())
                text.append("---\nspring.config.activate.on-profile: " + each + "\n" + nextDocument());
        return random.nextInt(4) == 0 ? text.toString().replace("\n", "\r\n") : text.toString();
    }

    private String scalar() {
        return SCALARS.get(random.nextInt(SCALARS.size()));
    }

    private String scalars(String separator) {
        return Stream.generate(this::scalar).limit(1 + random.nextInt(3)).collect(Collectors.joining(separator));
    }
}
