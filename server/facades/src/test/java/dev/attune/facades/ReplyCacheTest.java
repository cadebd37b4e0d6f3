package dev.attune.facades;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.http.Reply;
import dev.attune.model.config.ConfigUpdate;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplyCacheTest {
    private final ReplyCache cache = new ReplyCache();

    @Test
    void response_isSharedOnlyForTheSameParametersAndTheSameInstanceOfAnUpdate() {
        ConfigUpdate update = new ConfigUpdate(1, true, List.of(), List.of());
        ConfigUpdate ofAnotherView = new ConfigUpdate(1, true, List.of(), List.of());
        Reply first = get("json", update);

        assertThat(get("json", update)).isSameAs(first);
        assertThat(get("raw", update)).isNotSameAs(first);
        assertThat(get("json", ofAnotherView)).isNotSameAs(first);
    }

    private Reply get(String form, ConfigUpdate update) {
        return cache.get(List.of(form), List.of(update), () -> Reply.json(200, form));
    }
}
