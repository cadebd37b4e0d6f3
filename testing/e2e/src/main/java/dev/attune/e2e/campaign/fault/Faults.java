package dev.attune.e2e.campaign.fault;

import dev.attune.e2e.campaign.site.FirewallRules;
import dev.attune.e2e.campaign.site.Lan;
import dev.attune.e2e.campaign.site.SiteCluster;
import dev.attune.e2e.campaign.site.SiteNode;
import dev.attune.e2e.campaign.site.StoreAccess;
import dev.attune.harness.node.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Does each kind of harm and heals it again. Several may be in progress at a time, each by a thread of its own; one node's
 * process and disk are harmed by one at a time.
 */
final class Faults {
    private static final Duration READY = Duration.ofMinutes(3);
    private static final Duration HELD = Duration.ofSeconds(30);

    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int ANYBODY_OF = 5;

    private final long begun = System.nanoTime();
    private final SiteCluster centre;
    private final StoreAccess load;
    private final CountDownLatch ending;
    /** A cluster of three promises to survive the loss of one member, so only one is damaged or replaced at a time. */
    private final Semaphore damage = new Semaphore(1);

    /** @param ending falls to 0 when whatever is wrong shall be healed soon */
    Faults(SiteCluster centre, StoreAccess load, CountDownLatch ending) {
        this.centre = centre;
        this.load = load;
        this.ending = ending;
    }

    /** Does one fault from its beginning to its end; gives whom it hit, or null when it is not possible just now. */
    @Nullable String run(ProcessFaultKind kind, Random random) throws IOException, InterruptedException, TimeoutException {
        return switch (kind) {
            case KILL -> kill(takeAny(random), random);
            case KILL_LEADER -> kill(takeLeader(), random);
            case KILL_ALL, STOP_ALL -> restartAll(kind == ProcessFaultKind.STOP_ALL, random);
            case STALLED_DISK -> stalledDisk(takeAny(random), random);
            case PAUSE -> pause(takeAny(random), random);
            case CUT, CUT_LINK, CUT_FROM_ALL, ONE_WAY, SILENT, LOSS -> network(kind, random);
            case FULL_DISK -> fullDisk(takeAny(random), random);
            case LOST_DISK -> damaged(random, node -> true, node -> node.disk().lose());
            case OLD_DISK -> oldDisk(random);
            case CLOCK -> clock(random);
            case RESTARTS -> restarts();
            case TRANSFER -> transfer(random);
            case REPLACE -> replace(random);
            case COMPACT -> {
                load.compact();
                yield "";
            }
        };
    }

    /** Waits up to so long; less when the faults shall end. */
    private void hold(Random random, long secondsMost) throws InterruptedException {
        var unused = ending.await(random.nextLong(secondsMost * 1_000), TimeUnit.MILLISECONDS);
    }

    /**
     * Most faults meet at one node, at another after some seconds: then a majority lives, and has something to lose. Some hit
     * anybody.
     */
    private SiteNode draw(Random random) {
        List<SiteNode> nodes = centre.nodes();
        long turn = (System.nanoTime() - begun) / TURN_NANOS;
        int chosen = random.nextInt(ANYBODY_OF) == 0 ? random.nextInt(nodes.size()) : (int) (turn % nodes.size());
        return nodes.get(chosen);
    }

    private @Nullable SiteNode takeAny(Random random) {
        SiteNode node = draw(random);
        return node.take() ? node : null;
    }

    private @Nullable SiteNode takeLeader() throws IOException, InterruptedException {
        try {
            SiteNode leader = centre.leader();
            return leader.take() ? leader : null;
        } catch (TimeoutException e) {
            return null;
        }
    }

    private @Nullable String kill(@Nullable SiteNode node, Random random) throws IOException, InterruptedException {
        if (node == null) return null;
        try {
            node.process().kill();
            hold(random, 5);
            node.process().start();
            return node.id();
        } finally {
            node.giveBack();
        }
    }

    private @Nullable String restartAll(boolean orderly, Random random) throws IOException, InterruptedException {
        List<SiteNode> taken = new ArrayList<>();
        for (SiteNode each : centre.nodes()) if (each.take()) taken.add(each);
        try {
            for (SiteNode each : taken) {
                if (orderly) each.process().stop();
                else each.process().kill();
            }
            hold(random, 2);
            for (SiteNode each : taken) each.process().start();
            return SiteNode.names(taken);
        } finally {
            for (SiteNode each : taken) each.giveBack();
        }
    }

    private @Nullable String pause(@Nullable SiteNode node, Random random) throws IOException, InterruptedException {
        if (node == null) return null;
        try {
            if (!node.process().isAlive()) return null;
            node.process().pause();
            hold(random, 20);
            node.process().resume();
            return node.id();
        } finally {
            node.giveBack();
        }
    }

    private @Nullable String network(ProcessFaultKind kind, Random random) throws IOException, InterruptedException {
        SiteNode node = draw(random);
        List<String> others = centre.othersThan(node);
        if (kind == ProcessFaultKind.SILENT) {
            if (!node.process().isAlive()) return null;
            try (FirewallRules wall = node.silence(others)) {
                hold(random, 20);
                return wall.isEmpty() ? null : node.id();
            }
        }
        boolean deaf = random.nextBoolean();
        try (FirewallRules wall = node.wall()) {
            if (kind == ProcessFaultKind.LOSS) wall.lose(20);
            if (kind == ProcessFaultKind.CUT_LINK) {
                String other = others.get(random.nextInt(others.size()));
                wall.dropFrom(other).dropTo(other);
            }
            if (kind == ProcessFaultKind.CUT_FROM_ALL)
                wall.dropFrom(Lan.CLIENTS).dropTo(Lan.CLIENTS);
            for (String other : others) {
                if (kind == ProcessFaultKind.CUT) wall.reset(other);
                if (kind == ProcessFaultKind.CUT_FROM_ALL) wall.dropFrom(other).dropTo(other);
                if (kind == ProcessFaultKind.ONE_WAY && deaf) wall.dropFrom(other);
                if (kind == ProcessFaultKind.ONE_WAY && !deaf) wall.dropTo(other);
            }
            wall.raise();
            hold(random, 12);
            return node.id();
        }
    }

    private @Nullable String fullDisk(@Nullable SiteNode node, Random random) throws IOException, InterruptedException {
        if (node == null) return null;
        try {
            node.disk().fill();
            hold(random, 10);
            node.disk().free();
            // One that ended is started by whoever watches over it.
            if (!node.process().isAlive()) node.process().start();
            return node.id();
        } finally {
            node.giveBack();
        }
    }

    private @Nullable String stalledDisk(@Nullable SiteNode node, Random random)
            throws IOException, InterruptedException {
        if (node == null) return null;
        try {
            node.stallDisk(true);
            hold(random, 25);
            node.stallDisk(false);
            return node.id();
        } finally {
            node.giveBack();
        }
    }

    private interface Harm {
        void to(SiteNode node) throws IOException, InterruptedException;
    }

    /**
     * Kills a node, harms its disk and starts it again. Before that the others acknowledge a write by themselves: then they
     * hold everything that the node ever helped to decide, and no cluster of three promises more.
     */
    private @Nullable String damaged(Random random, Predicate<SiteNode> suitable, Harm harm)
            throws IOException, InterruptedException, TimeoutException {
        if (!damage.tryAcquire()) return null;
        // Given back only when all is well again: as long as a node lacks something, no other may lose what it has.
        boolean whole = true;
        SiteNode node = takeAny(random);
        try {
            if (node == null || !suitable.test(node)) return null;
            ServerProcess process = node.process();
            process.kill();
            if (!othersHoldAll()) {
                process.start();
                return null;
            }
            whole = false;
            harm.to(node);
            process.start();
            SiteCluster.awaitReady(process);
            centre.awaitRevision(node, load.write(HELD));
            whole = true;
            return node.id();
        } finally {
            if (node != null) node.giveBack();
            if (whole) damage.release();
        }
    }

    private boolean othersHoldAll() throws IOException, InterruptedException {
        try {
            return load.write(HELD) > 0;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private @Nullable String oldDisk(Random random) throws IOException, InterruptedException, TimeoutException {
        String hit = damaged(
                random, node -> node.disk().hasCopy(), node -> node.disk().putCopyBack());
        if (hit != null) return hit;
        // Nobody has an earlier state yet: somebody gets one now.
        SiteNode node = takeAny(random);
        if (node == null) return null;
        try {
            node.process().kill();
            node.disk().keepCopy();
            node.process().start();
            return null;
        } finally {
            node.giveBack();
        }
    }

    private String clock(Random random) throws IOException, InterruptedException {
        SiteNode node = draw(random);
        node.moveClock(Duration.ofSeconds(random.nextInt(-3_600, 3_600)));
        hold(random, 15);
        node.moveClock(Duration.ZERO);
        return node.id();
    }

    private String restarts() throws IOException, InterruptedException, TimeoutException {
        List<SiteNode> done = new ArrayList<>();
        for (SiteNode each : centre.nodes()) {
            if (ending.getCount() == 0 || !each.take()) continue;
            try {
                each.process().stop();
                each.process().start();
                each.process().awaitReady(READY);
                done.add(each);
            } finally {
                each.giveBack();
            }
        }
        return SiteNode.names(done);
    }

    private String transfer(Random random) throws IOException, InterruptedException, TimeoutException {
        List<SiteNode> nodes = centre.nodes();
        String to = nodes.get(random.nextInt(nodes.size())).id();
        centre.calls().insist("POST", "/api/v1/cluster/transfer", "{\"to\": \"" + to + "\"}", Duration.ofSeconds(5));
        return to;
    }

    private @Nullable String replace(Random random) throws IOException, InterruptedException, TimeoutException {
        if (!centre.hasSpareHost() || !damage.tryAcquire()) return null;
        SiteNode old = takeAny(random);
        try {
            if (old == null) return null;
            centre.replace(old);
            return old.id();
        } finally {
            if (old != null) old.giveBack();
            damage.release();
        }
    }
}
