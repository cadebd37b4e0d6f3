package dev.attune.e2e.campaign.site;

import dev.attune.harness.node.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A node of the centre with its host, its disk and its clock. Whoever does harm to its process or disk holds it meanwhile. */
public final class SiteNode {
    private final Host host;
    private final ServerProcess process;
    private final DataDisk disk;
    private final FaultLibrary.@Nullable Controls controls;
    private final Semaphore free = new Semaphore(1);
    private final AtomicInteger walls = new AtomicInteger();
    private volatile boolean ended;

    /** @param controls null without the {@link FaultLibrary} */
    SiteNode(Host host, ServerProcess process, DataDisk disk, FaultLibrary.@Nullable Controls controls) {
        this.host = host;
        this.process = process;
        this.disk = disk;
        this.controls = controls;
    }

    public String id() {
        return process.id();
    }

    public String address() {
        return host.address();
    }

    public ServerProcess process() {
        return process;
    }

    /** Takes the node for oneself; false when somebody has it, or it was ended for good. */
    public boolean take() {
        return free.tryAcquire();
    }

    public void giveBack() {
        if (!ended) free.release();
    }

    /** A wall at this node's host, with nothing in it yet, to be raised. */
    public FirewallRules wall() {
        return new FirewallRules(host, "wall" + walls.incrementAndGet());
    }

    /** Makes every connection that the node has with these hosts go silent, until the result is closed. */
    public FirewallRules silence(List<String> others) throws IOException, InterruptedException {
        FirewallRules wall = wall();
        for (TcpConnectionTable.Connection each : TcpConnectionTable.of(process.pid()))
            if (others.contains(each.remote())) wall.silence(each);
        return wall.raise();
    }

    /** Sets the node's wall clock so far after the machine's. */
    public void moveClock(Duration offset) throws IOException {
        if (controls != null) controls.move(offset);
    }

    /** Blocks the node's fsyncs, or lets them continue. */
    public void stallDisk(boolean stalled) throws IOException {
        if (controls != null) controls.stall(stalled);
    }

    public DataDisk disk() {
        return disk;
    }

    /** Ends it for good and lets go of its disk. */
    public void end() throws IOException, InterruptedException {
        ended = true;
        process.kill();
        disk.close();
    }

    /** Names of the nodes, for people. */
    public static String names(List<SiteNode> nodes) {
        List<String> names = new ArrayList<>();
        for (SiteNode each : nodes) names.add(each.id());
        return String.join(" ", names);
    }
}
