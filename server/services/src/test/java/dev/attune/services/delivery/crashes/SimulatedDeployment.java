package dev.attune.services.delivery.crashes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A Kubernetes Deployment in steps of one second: surge pods, readiness, and restarts with a growing delay. */
final class SimulatedDeployment {
    private final TwoNodes nodes;
    private final SplittableRandom random;
    private final boolean recreates;
    private final boolean changesIds;
    private final int startSeconds;
    private final int crashSeconds;
    private final List<Pod> pods = new ArrayList<>();
    private Image image;
    private int replicas;
    private int now;
    private int lastId;
    private Defect released = Defect.NONE;
    private int releasedAt;
    private int killedByValueAt;

    /** The effect of an image or a value. */
    enum Defect {
        NONE,
        FAILS_START,
        KILLED_IN_START,
        CRASHES_LATER
    }

    /** @param revision distinguishes two deployments of one version, as after {@code kubectl rollout restart} */
    record Image(int revision, String version, Defect defect) {}

    SimulatedDeployment(TwoNodes nodes, SplittableRandom random, Image first) {
        this.nodes = nodes;
        this.random = random;
        image = first;
        recreates = random.nextInt(5) == 0;
        changesIds = random.nextInt(3) == 0;
        startSeconds = random.nextInt(3, 50);
        crashSeconds = random.nextInt(3, 60);
        scale();
    }

    Image image() {
        return image;
    }

    void deploy(Image next) {
        image = next;
    }

    void scale() {
        replicas = random.nextInt(1, 9);
    }

    void release(Defect defect) {
        released = defect;
        releasedAt = now;
    }

    /** Replaces all pods at once, each with its own image. */
    void deletePods() {
        for (Pod each : List.copyOf(pods)) {
            remove(each);
            pods.add(new Pod(each.image));
        }
    }

    void killOne() {
        if (!pods.isEmpty()) pods.get(random.nextInt(pods.size())).die(false);
    }

    /** Returns whether the released value is all that keeps some pod from running, or did until a minute ago. */
    boolean suffersFromValue() {
        return released != Defect.NONE
                && (now - killedByValueAt < 60 || pods.stream().anyMatch(each -> each.image.defect == Defect.NONE));
    }

    /** Returns whether the released value has put every pod into a crash loop. */
    boolean isDownFromValue() {
        return !pods.isEmpty() && pods.stream().allMatch(each -> each.deathsFromValue > 1);
    }

    void step() {
        now++;
        pods.forEach(Pod::step);
        List<Pod> old = pods.stream()
                .filter(each -> !each.image.equals(image))
                .sorted(Comparator.comparing(Pod::isReady))
                .toList();
        for (Pod each : old)
            if (recreates
                    || !each.isReady()
                    || pods.stream().filter(Pod::isReady).count() > replicas - replicas / 4) remove(each);
        List<Pod> current =
                pods.stream().filter(each -> each.image.equals(image)).toList();
        current.stream().skip(replicas).forEach(this::remove);
        for (int count = current.size(); count < replicas && pods.size() < replicas + (replicas + 3) / 4; count++)
            pods.add(new Pod(image));
    }

    private void remove(Pod pod) {
        pods.remove(pod);
        if (pod.connection != null) pod.connection.stop();
    }

    private final class Pod {
        private final Image image;
        private int id = ++lastId;
        // Null between two processes.
        private TwoNodes.@Nullable Connection connection;
        private int startsAt = now + random.nextInt(1, 6);
        private int readyAt;
        private int crashesAfter;
        private int backOffSeconds;
        private int deathsFromValue;

        Pod(Image image) {
            this.image = image;
        }

        boolean isReady() {
            return connection != null && now >= readyAt;
        }

        void step() {
            if (now == startsAt) {
                if (changesIds) id = ++lastId;
                connection = nodes.connect("pod-" + id, image.version, random.nextInt(2));
                readyAt = now + vary(startSeconds);
                crashesAfter = vary(crashSeconds);
            }
            if (connection == null) return;
            if (strikes(image.defect, 0)) {
                die(image.defect == Defect.FAILS_START);
            } else if (strikes(released, releasedAt)) {
                if (image.defect == Defect.NONE) {
                    deathsFromValue++;
                    killedByValueAt = now;
                }
                die(released == Defect.FAILS_START);
            }
        }

        private int vary(int seconds) {
            return (int) (seconds * random.nextDouble(0.75, 1.25));
        }

        private boolean strikes(Defect defect, int since) {
            return switch (defect) {
                case NONE -> false;
                case FAILS_START, KILLED_IN_START -> startsAt > since && now == readyAt;
                case CRASHES_LATER -> now >= Math.max(readyAt, since) + crashesAfter;
            };
        }

        void die(boolean reports) {
            if (connection == null) return;
            if (reports) connection.failStart();
            else connection.kill();
            connection = null;
            startsAt = now + 2 + backOffSeconds;
            backOffSeconds = Math.min(300, Math.max(10, 2 * backOffSeconds));
        }
    }
}
