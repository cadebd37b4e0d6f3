package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PushMessagesTest {
    private static final ConfigKey ONE = new ConfigKey("a.yaml", "orders", "");
    private static final ConfigKey OTHER = new ConfigKey("b.yaml", "orders", "");

    private final PushMessages pushMessages = new PushMessages();

    @Test
    void fleet_isToldByOneMessage() {
        assertThat(pushMessages.of(ONE, 7)).isSameAs(pushMessages.of(ONE, 7));
    }

    @Test
    void confirmationOfOneChange_standsForNoOther() {
        List<PushMessages.PushMessage> made =
                List.of(pushMessages.of(ONE, 7), pushMessages.of(OTHER, 7), pushMessages.of(OTHER, 8));

        assertThat(made).extracting(PushMessages.PushMessage::id).doesNotHaveDuplicates();
        assertThat(made)
                .extracting(
                        each -> NacosMessage.read(each.message(), bytes -> {}).key())
                .containsExactly(ONE, OTHER, OTHER);
    }
}
