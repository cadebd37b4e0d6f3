package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagWords;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.services.instances.flags.EvaluatedFlags;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Switches a flag off in a protected environment, while another write of its file is on a canary. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FlagSwitchTest {
    private final Path directory;
    private final SequenceRunner runner;
    private InMemoryNode node;

    FlagSwitchTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() {
        runner.close();
    }

    @BeforeEach
    void protect() {
        node = runner.createProtectingNode();
        node.send("ann", "PUT", ProtectedFile.SHOP.toPath(), "pool: 200").requireSuccess();
        node.send("ann", "PUT", ProtectedFile.MAIL.toPath(), "a=0").requireSuccess();
        run("flag create prod/shop sale");
        run("flag create prod/shop sale.v2");
        run("flag on prod/shop sale");
        node.reportInstances();
        node.send("ann", "PUT", "/settings", "{\"protect\": true}").requireSuccess();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void off_endsTheTestOfThatFlag_evenIfTheOthersHaveItOff(boolean wasOff) {
        if (wasOff) run("flag off prod/shop sale");
        run("flag percent prod/shop sale 50");
        assertThat(listServed("sale")).containsOnlyOnce("on 50% · off 50%");

        run("flag off prod/shop sale");

        assertThat(listServed("sale")).containsOnly("off");
        new ReactingFleet(node).finishRollouts();
        assertThat(listServed("sale")).containsOnly("off");
    }

    @Test
    void off_leavesTheTestOfAnotherFlag() {
        run("flag percent prod/shop sale.v2 50");

        run("flag off prod/shop sale");

        assertThat(listServed("sale")).containsOnly("off");
        assertThat(listServed("sale.v2")).containsOnlyOnce("on 50% · off 50%");
        new ReactingFleet(node).finishRollouts();
        assertThat(listServed("sale")).containsOnly("off");
        assertThat(listServed("sale.v2")).containsOnly("on 50% · off 50%");
    }

    @Test
    void disabling_isTested_becauseTheCodeMayDefaultToOn() {
        run("set prod/shop/flags.json flags.sale.state DISABLED");

        assertThat(listServed("sale")).contains("on");
    }

    @Test
    void newFlagThatIsOff_waitsForNoTest_andGetsNone() {
        run("flag percent prod/shop sale.v2 50");

        run("flag create prod/shop banner");

        assertThat(listServed("banner")).containsOnly("off");
        assertThat(listServed("sale.v2")).containsOnlyOnce("on 50% · off 50%");
    }

    @Test
    void firstFlagOfAnApplication_getsNoTest() {
        run("flag create prod/mail banner");

        assertThat(node.send("ann", "GET", "/apps/mail/files/flags.json", "").text())
                .contains("banner");
    }

    @Test
    void newFlagThatAnApplicationAsksFor_isTested() {
        var asked = new EvaluatedFlags("shop", List.of(new EvaluatedFlags.Entry("banner", FlagOrigin.MISSING, 0)));
        node.put(EvaluatedFlags.key(new InstanceScope("prod", "shop")), Records.write(asked));

        run("flag create prod/shop banner");

        assertThat(countServed("banner")).isEqualTo(1);
    }

    @Test
    void newFlagThatIsOn_isTested() {
        run("flag create prod/shop banner --variant red=1 --variant blue=2");

        assertThat(countServed("banner")).isEqualTo(1);
    }

    private long countServed(String flag) {
        return ReactingFleet.SHOP.stream()
                .filter(each -> node.findServed(each, "flags.json")
                        .orElseThrow()
                        .text()
                        .toUtf8()
                        .contains(flag))
                .count();
    }

    private void run(String command) {
        NodeTransport.runCommand(node, directory, "ann", command).requireSuccess();
        node.settle();
    }

    private List<String> listServed(String flag) {
        return ReactingFleet.SHOP.stream()
                .map(each -> node.findServed(each, "flags.json").orElseThrow().text())
                .map(text -> FlagWords.summarize(
                        FlagFile.parse(text, ParseLimits.DEFAULT).require(flag)))
                .toList();
    }
}
