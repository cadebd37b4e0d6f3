package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A whole file that is queued behind a rollout whose values it lacks. */
final class QueuedWholeFileTest extends VotingFixture {
    private static final String BASE = "size=1\nroutes[0]=a\nroutes[1]=b\nroutes[2]=c\nroutes[3]=d\ntheme=light\n";

    @Test
    void otherKey_isKept_andTheHistoryIsTrue() throws Exception {
        queueBehind(BASE, BASE.replace("light", "dark"));

        ok("rollout watch " + environment + " 2");
        assertThat(ok("get " + file)).contains("size=2", "theme=dark");
        assertThat(ok("history " + environment + "/orders")).doesNotContain("size: 2 -> 1");
        ok("rollback " + file);
        assertThat(ok("get " + file)).contains("size=2", "theme=light");
    }

    @Test
    void otherElementOfAList_isKept() throws Exception {

        queueBehind(BASE.replace("=a", "=x"), BASE.replace("=d", "=y"));

        ok("rollout watch " + environment + " 2");
        assertThat(ok("get " + file)).contains("routes[0]=x", "routes[3]=y");
    }

    @Test
    void sameElement_abortsTheQueuedRollout() throws Exception {

        queueBehind(BASE.replace("=b", "=x"), BASE.replace("=b", "=y"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(ok("rollout show " + environment + " 2"))
                        .contains("changed the same lines of routes"));
        assertThat(ok("get " + file)).contains("routes[1]=x");
    }

    @Test
    void override_mayKeepValuesOfTheRolloutThatItStops_andALateAbortNamesIt() {
        connect("i1", new Pool());
        connect("i2", new Pool());
        String release = "release " + environment + " --set orders/app.properties:size=2";
        ok(release + " --strategy staged --stage 1:3600");

        ok(release + " --if-busy override --wait");

        assertThat(exits(1, "rollout abort " + environment + " 1")).contains("The later rollout 2");
    }

    /** Stages the first text with another size, queues the second, and lets the first finish.  */
    private void queueBehind(String first, String second) throws Exception {
        put(file, BASE);
        write("first.properties", first.replace("size=1", "size=2"));
        write("second.properties", second);
        List<Config> fleet = List.of(connect("i1", new Pool()), connect("i2", new Pool()));
        String release = "release " + environment + " --put orders/app.properties=";
        ok(release + "first.properties --strategy staged --stage 1:3600");
        await().atMost(Duration.ofMinutes(1)).until(() -> fleet.stream().anyMatch(each -> each.getInt("size", 0) == 2));
        ok(release + "second.properties --if-busy queue");
        ok("rollout advance " + environment + " 1");
    }
}
