package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release keep working: each public type and member has the same signature. */
@Tag("static")
final class ReleasedMembersTest {
    private static final Pattern TYPE = Pattern.compile("public .*?(class|interface) ([\\w.$]+).*");
    private static final Pattern NOTHING_TO_A_CALLER = Pattern.compile("\\b(final|abstract|default|synchronized) ");

    /** A renamed class and its deprecated subclass, which inherits the released methods. */
    private static final Map<String, String> ALIASES = Map.of(
            "dev.attune.client.config.BoundRecord", "dev.attune.client.config.Bound",
            "dev.attune.testkit.TestServer", "dev.attune.testkit.TestCentre");

    private static String listing = "";
    private static Set<String> released = Set.of();
    private static final Set<String> TODAY = new TreeSet<>();
    private static final Set<String> TO_IMPLEMENT = new TreeSet<>();

    /** Lists the current members of every released type with {@code javap}. */
    @BeforeAll
    static void read() throws Exception {
        released = new TreeSet<>(Recorded.lines("members-0c429f6.txt"));
        released.addAll(Recorded.lines("members-26f2b12.txt"));
        released.addAll(Recorded.lines("members-0b4cc7c4.txt"));
        released.addAll(Recorded.lines("members-ecddaee0.txt"));
        released.addAll(Recorded.lines("members-f659d3f1.txt"));
        released.addAll(Recorded.lines("members-83e399b9.txt"));
        released.addAll(Recorded.lines("members-07348159.txt"));
        List<String> arguments = new ArrayList<>(List.of("-public", "-cp", System.getProperty("java.class.path")));
        for (String each : released)
            if (each.matches("(class|interface) .*")) arguments.add(each.substring(each.indexOf(' ') + 1));
        arguments.addAll(ALIASES.keySet());
        StringWriter told = new StringWriter();
        PrintWriter out = new PrintWriter(told);
        ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(new String[0]));
        listing = told.toString();
        String type = "";
        for (String line : listing.lines().toList()) {
            Matcher begun = TYPE.matcher(line);
            if (begun.matches()) {
                type = begun.group(2);
                TODAY.add(begun.group(1) + " " + type);
            } else if (line.startsWith("  ")) {
                String member =
                        type + " " + NOTHING_TO_A_CALLER.matcher(line.strip()).replaceAll("");
                TODAY.add(member);
                if (ALIASES.containsKey(type)) TODAY.add(ALIASES.get(type) + member.substring(type.length()));
                if (line.contains(" abstract ")) TO_IMPLEMENT.add(member);
            }
        }
    }

    @Test
    void everyReleasedTypeAndMember_isStillThere() {
        Set<String> missing = new TreeSet<>(released);
        missing.removeAll(TODAY);

        assertThat(released).hasSizeGreaterThan(1000);
        assertThat(missing).isEmpty();
    }

    @Test
    void everyAlias_extendsTheRenamedClass() {
        ALIASES.forEach(
                (renamed, alias) -> assertThat(listing).containsPattern(alias + "(<T>)? extends " + renamed + "\\b"));
    }

    /** A program's own listener or guard would not have it. */
    @Test
    void noReleasedInterface_asksForMoreThanItDid() {
        TO_IMPLEMENT.removeAll(released);

        assertThat(TO_IMPLEMENT).isEmpty();
    }
}
