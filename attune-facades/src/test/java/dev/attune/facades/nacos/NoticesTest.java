package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class NoticesTest {
    private static final ConfigKey ONE = new ConfigKey("a.yaml", "orders", "");
    private static final ConfigKey OTHER = new ConfigKey("b.yaml", "orders", "");

    private final Notices notices = new Notices();

    @Test
    void fleet_isToldByOneMessage() {
        assertThat(notices.of(ONE, 7)).isSameAs(notices.of(ONE, 7));
    }

    @Test
    void confirmationOfOneChange_standsForNoOther() {
        List<Notices.Notice> made = List.of(notices.of(ONE, 7), notices.of(OTHER, 7), notices.of(OTHER, 8));

        assertThat(made).extracting(Notices.Notice::id).doesNotHaveDuplicates();
        assertThat(made).extracting(each -> Message.read(each.message()).key()).containsExactly(ONE, OTHER, OTHER);
    }
}
