package dev.attune.services.base.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SettingsDiffTest {
    record Settings(
            String owner,
            @Nullable Boolean protect,
            List<String> tags,
            @Nullable Map<String, Integer> approvals) {}

    private static final Settings PLAIN = new Settings("", null, List.of("a", "b"), null);

    @Test
    void changedFields_areNamedWithBothValues() {
        Settings edited = new Settings("ann", true, List.of("b", "c"), Map.of("shop", 2));

        assertThat(SettingsDiff.describe(PLAIN, edited))
                .isEqualTo("owner=ann (before: unset), protect=true (before: false), tags+=c, tags-=a,"
                        + " approvals.shop=2 (before: unset)");
        assertThat(SettingsDiff.describe(edited, PLAIN))
                .isEqualTo("owner=unset (before: ann), protect=false (before: true), tags+=a, tags-=c,"
                        + " approvals.shop=unset (before: 2)");
    }

    @Test
    void omittedDefault_isNoChange() {
        assertThat(SettingsDiff.describe(PLAIN, new Settings("", false, PLAIN.tags, Map.of())))
                .isEqualTo("nothing changed");
    }

    @Test
    void longEdit_isCut_butNamesEveryField() {
        assertThat(SettingsDiff.describe(PLAIN, new Settings("x".repeat(5_000), true, PLAIN.tags, null)))
                .isEqualTo("owner=" + "x".repeat(1_994) + "… (changed: owner, protect)");
    }
}
