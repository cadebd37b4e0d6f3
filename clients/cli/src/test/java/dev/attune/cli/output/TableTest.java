package dev.attune.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class TableTest {
    @Test
    void columns_areAsWideAsTheirWidestCell() {
        String text = Table.of("A", "LONG").row("value", 1).row("v", "x").text();

        assertThat(text).isEqualTo("A      LONG\nvalue  1\nv      x\n");
    }

    @Test
    void columnWithOnlyItsUsualValue_canBeOmitted() {
        Table table = Table.of("A", "B", "C").row("x", "x", 1).row("x", "y", 2);

        assertThat(table.omitIfAll("A", "x").omitIfAll("B", "x").text()).isEqualTo("B  C\nx  1\ny  2\n");
    }

    @Test
    void newlineInACell_staysInItsRow() {
        assertThat(Table.of("A").row("x\ny").text()).isEqualTo("A\nx\\ny\n");
    }

    @Test
    void longCells_goOnBelowThemselves_inANarrowTerminal() {
        Table table = Table.of("FILE", "WHY")
                .row("prod/orders/application.yaml", "because of the sale")
                .row("a", "b");

        assertThat(table.text(30))
                .isEqualTo(
                        "FILE            WHY\nprod/orders/    because of\napplication.    the sale\nyaml\na               b\n");
        assertThat(table.text()).contains("prod/orders/application.yaml  because of the sale\n");
    }

    @Test
    void rowOfAnotherWidth_isRefused() {
        assertThatThrownBy(() -> Table.of("A").row("x", "y"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("cells: 2 (expected: 1)");
    }
}
