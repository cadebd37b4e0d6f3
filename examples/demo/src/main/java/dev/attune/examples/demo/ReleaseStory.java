package dev.attune.examples.demo;

import dev.attune.ports.Ports;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/** Shows how writes end: released, refused or rolled back. Checks each outcome against what the instances run. */
final class ReleaseStory {
    private static final String DISCOUNT = "prices.discount-percent";
    private static final String FAILING = "carrier.failing";
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_ROLLED_BACK = 9;

    private final DemoWorld world;
    private final DemoApi api;
    private final DemoShell shell;
    private final Transcript transcript;

    ReleaseStory(DemoWorld world, DemoApi api, DemoShell shell, Transcript transcript) {
        this.world = world;
        this.api = api;
        this.shell = shell;
        this.transcript = transcript;
    }

    void show() throws IOException, InterruptedException {
        for (ServiceInstance each : world.instances()) each.keepServing();
        String time = awaitNextSecond();
        transcript.printHeading("Change a value while the service runs");
        shell.run("set", DemoWorld.ADDRESS, DISCOUNT, "10");
        awaitPrice("90.00 EUR");

        showRefusal();
        transcript.printHeading("A value that fails on one instance is undone on all");
        transcript.printComment(
                "The value passes validation. One instance then fails to apply it, while the write still waits.");
        shell.runExpecting(EXIT_FAILED, "set", DemoWorld.ADDRESS, "prices.currency", "CHF")
                .require("cannot print CHF");
        awaitPrice("90.00 EUR");

        showCanary();
        transcript.printHeading("See what changed, and undo it back to a time");
        transcript.printComment("The author, bootstrap, is the administrator token that a new cluster creates.");
        shell.run("history", "demo", "--since", time).require(DISCOUNT + ": 0 -> 10");
        shell.run("rollback", "demo", "--to", time, "--yes");
        awaitPrice("100.00 EUR");

        showFailover();
        checkOrders();
        showFailedRestart();
    }

    private void showRefusal() throws IOException, InterruptedException {
        transcript.printHeading("A value that the service cannot use is refused");
        shell.runExpecting(EXIT_FAILED, "set", DemoWorld.ADDRESS, DISCOUNT, "900")
                .require("Refused");
        for (ServiceInstance each : world.instances())
            shell.await(
                    each.id() + " to have run only releases 1 and 2",
                    () -> each.releases().equals(List.of(1L, 2L)));
    }

    private void showCanary() throws IOException, InterruptedException {
        transcript.printHeading("A valid value that breaks requests is stopped on one instance");
        shell.run("environment", "protect", "demo");
        transcript.printComment("Every instance accepts this value. With it, each request for a delivery price fails.");
        long newest = world.instances().stream()
                .mapToLong(each -> Collections.max(each.releases()))
                .max()
                .orElseThrow();
        shell.runExpecting(EXIT_FAILED, "set", DemoWorld.ADDRESS, FAILING, "1").require("Stopped on the canary");
        long harmed = world.instances().stream()
                .filter(each -> Collections.max(each.releases()) > newest)
                .count();
        if (harmed != 1) throw new DemoFailure(harmed + " instances got the value (expected: 1)");
        awaitResponse("GET", "/delivery?postcode=10115", " cents");
        transcript.printComment(
                "The other two never got it. To keep the next writes quick, the tour ends the protection.");
        shell.run("environment", "protect", "demo", "--off");
    }

    private void showFailover() throws IOException, InterruptedException {
        NodeProcess leader = api.findLeader().orElseThrow(() -> new DemoFailure("the cluster has no leader"));
        String token = api.createClientToken("clients");
        transcript.printHeading("Kill the leader, " + leader.id() + ", and keep writing");
        transcript.printCommand("kill", "-9", Long.toString(leader.pid()));
        leader.kill();
        shell.await("a new leader", () -> api.findLeader().isPresent());
        transcript.printComment("Its instances move to other nodes, and can be counted twice for a few seconds.");
        shell.run("set", DemoWorld.ADDRESS, DISCOUNT, "15");
        awaitPrice("85.00 EUR");
        world.restart(leader, token);
        shell.await("the same data on all nodes", api::haveSameState);
        transcript.printComment(leader.id() + " was started again, and has caught up.");
    }

    private void checkOrders() {
        long orders = 0;
        for (ServiceInstance each : world.instances()) {
            OrderLoad.Progress progress = each.progress();
            if (progress.failures() > 0)
                throw new DemoFailure(progress.failures() + " requests failed on " + each.id());
            orders += progress.orders();
        }
        transcript.printComment("The service has handled " + orders + " orders so far, and none failed.");
    }

    private void showFailedRestart() throws IOException, InterruptedException {
        transcript.printHeading("A wrong Redis port breaks only the next start, so release it with restarts");
        String edit = "orders/" + DemoWorld.FILE + ":stock.redis.port=" + Ports.free();
        shell.runExpecting(EXIT_ROLLED_BACK, "release", "demo", "--set", edit, "--restart", "--wait");
        List<String> restarted = world.instances().stream()
                .filter(each -> each.restarts() > 0)
                .map(ServiceInstance::id)
                .toList();
        if (restarted.size() != 1) throw new DemoFailure("restarted: " + restarted + " (expected: one instance)");
        awaitPrice("85.00 EUR");
        transcript.printComment(restarted.get(0) + " is back on the previous release. The other two never stopped.");
    }

    /** Returns a clock time that is after all earlier writes, and before all later ones. */
    private String awaitNextSecond() throws InterruptedException {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        shell.await("the next second", () -> Instant.now().isAfter(next));
        return DateTimeFormatter.ISO_LOCAL_TIME.format(next.atZone(ZoneId.systemDefault()));
    }

    private void awaitPrice(String price) throws InterruptedException {
        awaitResponse("POST", "/orders?items=1&price=100", price);
    }

    private void awaitResponse(String method, String path, String expected) throws InterruptedException {
        for (ServiceInstance each : world.instances())
            shell.await(
                    expected + " from " + each.id(),
                    () -> DemoApi.fetch("127.0.0.1:" + each.port(), method, path, "")
                            .contains(expected));
    }
}
