package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.kv.KvClient;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.NodeLoad;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.SessionProtocol;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions in virtual time get reports of the nodes' loads. */
final class ClientBalancingTest {
    private final Random random = new Random(1);

    /** A session with one open stream. The id of each node is its host name. */
    private final class Client {
        final Members members = new Members();
        final Session session;
        long now = 1;

        Client(String endpoint) {
            session =
                    new Session(SessionOptions.of(List.of(SessionAddress.parse(endpoint))), members, () -> now, random);
            new KvClient(session, new RequestIds(1), Runnable::run, () -> 1, Duration.ofSeconds(10))
                    .watch(KeyRange.all(), 1, (revision, events) -> {});
            pass(1);
        }

        void pass(int seconds) {
            for (int i = 0; i < 2 * seconds; i++) {
                List<Members.Open> before = List.copyOf(members.open);
                now += 500_000_000;
                session.tick();
                for (Members.Open link : List.copyOf(members.open))
                    link.say(
                            before.contains(link)
                                    ? new ServerFrame.Pong(0)
                                    : new ServerFrame.Hello(
                                            "c1", link.endpoint().getHost(), "test", 1, 100));
            }
        }

        void notice(long id, String message, long millis) {
            members.open.get(0).say(new ServerFrame.Failure(id, ErrorCode.OVERLOADED, message, millis));
        }

        void report(int times, String... nodes) {
            for (int i = 0; i < times; i++) {
                notice(SessionProtocol.NODES_ID, String.join("\n", nodes), 0);
                pass(10);
            }
        }

        String node() {
            assertThat(members.open).hasSize(1);
            return members.open.get(0).endpoint().getHost();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 300})
    void clientsOfOneNode_spreadGradually_withinFiveMinutes(int size) {
        List<Client> clients =
                IntStream.range(0, size).mapToObj(i -> new Client("a:1")).toList();
        for (int round = 0; round < 30; round++) {
            List<NodeLoad> loads = countLoads(clients);
            if (round == 1) assertThat(loads.get(0).instances()).isGreaterThan(size / 2);
            clients.forEach(client -> client.report(1, NodeLoad.format(loads)));
        }
        assertThat(countLoads(clients)).allMatch(node -> node.instances() <= 1.2 * size / 3);
        assertThat(clients.stream()
                        .mapToInt(client -> client.members.asked.size() - 1)
                        .sum())
                .as("moves")
                .isLessThan(size);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientInAWrite_staysOnItsBusyNode_untilWritesPause(boolean askedWhileDialing) {
        Client client = new Client("a:1");
        String loads = "a a:1 us 900\nb b:1 us 0";
        var directive = new ServerFrame.Directed(1, new Directive(Directive.Kind.PREPARE, 1, 1, 1), Bytes.EMPTY);
        for (int i = 0; i < 50; i++) {
            if (askedWhileDialing) client.notice(SessionProtocol.NODES_ID, loads, 0);
            client.members.open.get(0).say(directive);
            client.pass(10);
            client.report(1, loads);
            assertThat(client.node()).isEqualTo("a");
        }

        client.report(200, loads);

        assertThat(client.node()).isEqualTo("b");
    }

    @Test
    void tlsClientsOfABusyNode_reconnectOverSeveralSeconds() {
        List<Client> clients =
                IntStream.range(0, 100).mapToObj(i -> new Client("https://a:1")).toList();
        for (Client client : clients) {
            client.report(1, "a a:1 us 2000", "b b:1 us 2000");
            client.members.open.remove(0).receiver().closed("killed");
            client.pass(1);
        }
        assertThat(clients).filteredOn(client -> client.session.isConnected()).hasSizeBetween(5, 40);

        clients.forEach(client -> client.pass(6));
        assertThat(clients).allMatch(client -> client.session.isConnected());
    }

    @ParameterizedTest
    @CsvSource({"100000, 50, 100", "10, 100, 400"})
    void handshakesTimeOut_clientOfABusyNodeRetriesRarely(int instances, int attemptsMin, int attemptsMax) {
        Client client = new Client("https://a:1");
        client.report(1, "a a:1 us " + instances);
        client.members.overloaded.add(client.members.asked.remove(0));
        client.members.open.remove(0).receiver().closed("killed");
        client.pass(600);
        assertThat(client.members.asked).hasSizeBetween(attemptsMin, attemptsMax);

        client.members.overloaded.clear();
        client.pass(16);
        assertThat(client.session.isConnected()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"10, 3", "3000, 9", "100000, 15"})
    void silentNode_isLeftLater_theMoreInstancesItHas(int instances, int seconds) {
        Client client = new Client("a:1");
        client.report(1, "a a:1 us " + instances);
        long silentSince = client.now;
        for (int i = 0; i < 100 && client.session.isConnected(); i++) {
            client.now += 500_000_000;
            client.session.tick();
        }
        assertThat(Duration.ofNanos(client.now - silentSince)).hasSeconds(seconds);
    }

    private static List<NodeLoad> countLoads(List<Client> clients) {
        List<String> used = clients.stream().map(Client::node).toList();
        return List.of("a", "b", "c").stream()
                .map(id -> new NodeLoad(id, id + ":1", "", Collections.frequency(used, id)))
                .toList();
    }

    @Test
    void client_movesToItsDataCenter_andSubscribesThereBeforeItLeaves() {
        Client client = new Client("a:1");
        client.session.preferDataCenter("eu");
        client.notice(SessionProtocol.NODES_ID, "a a:1 us 0\nb b:1 eu 900", 0);
        client.pass(1);
        assertThat(client.members.open).hasSize(2);
        assertThat(client.members.sent).contains("b2");
        client.pass(3);
        assertThat(client.node()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({
        "another data center, a:1, a a:1 us 900, b b:1 eu 0",
        "an unavailable node, a:1, a a:1 us 900, b b:1 us -1",
        "nothing to gain, a:1, a a:1 us 1, b b:1 us 0",
        "behind a tunnel, a:2, a a:1 us 900, b b:1 us 0",
        "behind a path prefix, a:1/attune, a a:1 us 900, b b:1 us 0",
        "loopback of another host, a:1, a a:1 us 900, b 127.0.0.1:1 us 0",
        "a wildcard address, a:1, a a:1 us 900, b 0.0.0.0:1 us 0"
    })
    void client_staysAndSendsItsTokenNowhereElse(String reason, String endpoint, String own, String other) {
        Client client = new Client(endpoint);
        Members.Open first = client.members.open.get(0);
        client.report(200, own, other);
        assertThat(client.members.open).as(reason).containsExactly(first);
        assertThat(client.members.asked).containsOnly(first.endpoint()).hasSizeLessThan(12);
    }

    @Test
    void lostNode_isReplacedByALearnedOne() {
        Client client = new Client("a:1");
        client.report(1, "a a:1  1", "b b:1  1 a-later-field", "a later line");
        client.members.dead.add(client.members.asked.get(0));
        client.members.open.get(0).receiver().closed("gone");
        client.pass(2);
        assertThat(client.node()).isEqualTo("b");
    }

    @Test
    void clientOfAStaleReplica_knowsTheAge_andLeavesWhenItCan() {
        Client client = new Client("a:1");
        client.notice(SessionProtocol.DATA_AGE_ID, "", 5_000);
        client.pass(2);
        assertThat(Duration.ofNanos(client.session.silentNanos())).hasSeconds(7);
        for (int i = 0; i < 100 && client.node().equals("a"); i++) client.report(1, "a a:1 eu -1", "b b:1 us -1");
        assertThat(client.node()).isEqualTo("b");
        assertThat(client.session.silentNanos()).isZero();
    }
}
