package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.KeyGrant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("W10: streams end with the rights that opened them")
final class LiveStreamsTest {
    private final LiveStreams streams = new LiveStreams();
    private final List<String> closed = new ArrayList<>();

    @Test
    void revokedToken_cutsItsStreamsAndNoOthers() {
        open("a", 0, 5);
        open("b", 0, 5);

        streams.closeForToken("a", 6);

        assertThat(closed).containsExactly("a");
    }

    @Test
    void changedGroup_cutsWhoHasItsOlderGrants() {
        open("old", 0, 5, "team");
        open("other", 0, 5, "staff");
        open("fresh", 0, 7, "team");

        streams.closeForGroup("team", 7);

        assertThat(closed).containsExactly("old");
    }

    @Test
    void streamThatArrivesAfterItsRightsEnded_isCutAtTheNextTurn() {
        streams.closeForToken("a", 6);
        streams.closeForGroup("team", 7);
        open("a", 0, 5);
        open("b", 0, 6, "team");
        open("c", 0, 7, "team");

        streams.closeExpired(0);

        assertThat(closed).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void tokenThatHasEnded_isCut() {
        open("soon", 1_000, 5);
        open("later", 2_000, 5);

        streams.closeExpired(1_000);

        assertThat(closed).containsExactly("soon");
        assertThat(streams.count()).isEqualTo(1);
    }

    @Test
    void grants_countOnce_untilTheirLastStreamCloses() {
        var share = streams.memory().subscriptions();
        var grants = IntStream.range(0, 64)
                .mapToObj(i -> new KeyGrant(i + "k".repeat(500), false))
                .toList();
        Principal caller =
                new Principal("a", Optional.empty(), "a", 0, FilePermissions.NONE, List.of(), 1, grants, false);

        Runnable first = streams.add(caller, () -> {});
        long counted = share.used();
        Runnable second = streams.add(caller, () -> {});
        assertThat(share.used()).isEqualTo(counted).isGreaterThan(64 * 500);

        first.run();
        first.run();
        assertThat(share.used()).isEqualTo(counted);
        second.run();
        assertThat(share.used()).isZero();
    }

    private void open(String token, long ends, long rightsRevision, String... groups) {
        Principal caller = new Principal(
                token, Optional.of(Role.SCOPED), token, ends, FilePermissions.NONE, List.of(groups), rightsRevision);
        Runnable[] forget = new Runnable[1];
        forget[0] = streams.add(caller, () -> {
            closed.add(token);
            forget[0].run();
        });
    }
}
