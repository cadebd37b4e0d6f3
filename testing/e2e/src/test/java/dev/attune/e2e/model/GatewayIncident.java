package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import dev.attune.model.rollout.Judgement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One random incident: a harmful commit is released and stopped, other commits keep arriving, and at last somebody repairs the source. */
final class GatewayIncident {
    private static final String SPARE = "an operator sets a spare backend";

    private final SplittableRandom random;
    private final InMemoryNode node;
    private final GatewayDriver product;
    private final HarmfulEdit harm;
    private final List<Consumer<Gateway>> commits = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private String file;
    // The commits after the harmful one that its undo has left in place.
    private int survivors;

    GatewayIncident(long seed, InMemoryNode node, SourceFolder source) {
        this.random = new SplittableRandom(seed);
        this.node = node;
        boolean promotes = random.nextInt(3) == 0;
        product = new GatewayDriver(node, source, promotes);
        harm = HarmfulEdit.values()[random.nextInt(HarmfulEdit.values().length)];
        file = random.nextBoolean() ? "routes.yaml" : "site.conf";
        log.add("seed " + seed + ": " + harm + " in " + file + (promotes ? " by promote" : " by apply"));
    }

    /** Runs the incident, and returns the number of its steps. */
    int run() throws Exception {
        requireDelivered("first version", Set.of());
        for (int left = random.nextInt(3); left > 0; left--) requireDelivered(commitUnrelated(), Set.of());
        int harmful = commits.size();
        commits.add(harm::applyTo);
        if (random.nextBoolean()) stageAndStop();
        else releaseAndRollBack();
        int stoppedEnd = commits.size() - survivors;
        requireHarmless();

        String stoppedFile = file;
        boolean edited = false;
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            switch (random.nextInt(8)) {
                case 0 -> log.add("rerun");
                case 1 -> {
                    file = "new-" + file;
                    log.add("rename");
                }
                case 2 -> {
                    setThirdValue(stoppedFile);
                    edited = true;
                }
                case 3 -> log.add(commit("CRLF", gateway -> gateway.lineEnd = "\r\n"));
                default -> log.add(commitUnrelated());
            }
            Response response = deliver(random.nextBoolean() ? Set.of() : Set.of(Flag.STAGED));
            requireHarmless();
            assertThat(response.text()).as("the refusal after %s", log).contains("--undo-rollback");
        }
        // A promotion replaces an operator's value only on request.
        if (edited) product.overwritten.add(stoppedFile);
        repair(commits.subList(harmful, stoppedEnd));
        requireDelivered(commitUnrelated(), Set.of());
        return log.size() - 1;
    }

    private void stageAndStop() throws Exception {
        deliver(Set.of(Flag.STAGED)).requireSuccess();
        int rollout = 1;
        // A promotion waits for the end of its obsolete rollout, but this node moves only between requests.
        if (!product.promotes && random.nextBoolean()) {
            log.add(commit("another team restarts the rollout", gateway -> gateway.get("search").backend = "busy"));
            deliver(Set.of(Flag.STAGED)).requireSuccess();
            rollout++;
        }
        assertThat(product.readAllTexts()).as("the canary after %s", log).anyMatch(harm::isIn);
        if (random.nextBoolean()) {
            stopTwice("/rollouts/" + rollout + "/abort");
            return;
        }
        log.add("a guard fails");
        node.rollouts.judge(InMemoryNode.ENVIRONMENT, rollout, Judgement.FAILED, "more errors");
        node.settle();
    }

    private void releaseAndRollBack() throws Exception {
        long good = product.readServed(file).get(0).number();
        Instant time = node.clock.instant().plusMillis(500);
        requireDelivered("harmful commit", Set.of());
        String options = "?message=outage&emergency=" + random.nextBoolean();
        if (random.nextInt(3) == 0) {
            long write = product.readServed(file).get(0).revision();
            if (harm == HarmfulEdit.DEAD_BACKEND || harm == HarmfulEdit.DEAD_HOST) {
                requireDelivered(
                        commit("another team's route", gateway -> gateway.get("admin").backend = "later"), Set.of());
                survivors++;
            }
            stopTwice("/undo" + options + "&write=" + write);
            return;
        }
        if (random.nextBoolean()) requireDelivered(commitUnrelated(), Set.of());
        stopTwice(
                random.nextBoolean()
                        ? GatewayDriver.pathOf(file) + "/rollback" + options + "&to=" + good
                        : "/rollback" + options + "&to=" + time);
    }

    /** The second operator does not know of the first, and may be refused. */
    private void stopTwice(String path) {
        log.add(path);
        node.millis.addAndGet(1_000);
        node.send("ann", "POST", path, "").requireSuccess();
        node.send("bob", "POST", path, "");
    }

    private void setThirdValue(String name) {
        log.add(SPARE);
        String text = product.readServed(name).get(0).text().toUtf8();
        node.send("bob", "PUT", GatewayDriver.pathOf(name), text.replace("orders-0", "spare"))
                .requireSuccess();
    }

    private String commitUnrelated() {
        String name = "n" + log.size();
        String indent = " ".repeat(2 + log.size());
        int position = random.nextInt(3);
        return switch (random.nextInt(5)) {
            case 0 -> commit("another backend", gateway -> gateway.get("search").backend = name);
            case 1 -> commit("another route", gateway -> gateway.routes.add(position, new Gateway.Route(name, name)));
            case 2 -> commit("another host", gateway -> gateway.get("orders").hosts += " " + name);
            case 3 -> commit("a comment", gateway -> gateway.comment = name);
            default -> commit("reformat", gateway -> gateway.indent = indent);
        };
    }

    private String commit(String description, Consumer<Gateway> edit) {
        commits.add(edit);
        return description;
    }

    private void repair(List<Consumer<Gateway>> stopped) throws Exception {
        product.overwritesEdits = log.contains(SPARE);
        if (random.nextInt(4) == 0) {
            requireDelivered("override", Set.of(Flag.OVERRULE));
            return;
        }
        stopped.clear();
        requireDelivered(
                random.nextBoolean() ? "revert" : commit("fix", gateway -> gateway.get("orders").backend = "fixed"),
                Set.of());
        requireHarmless();
        commits.add(harm::applyTo);
        requireDelivered("the same edit, on purpose", Set.of());
    }

    private Response deliver(Set<Flag> flags) throws Exception {
        return product.deliver(file, new Gateway(commits).format(file), flags);
    }

    private void requireHarmless() {
        assertThat(product.readAllTexts())
                .as("stopped edit served after %s", log)
                .isNotEmpty()
                .noneMatch(harm::isIn);
    }

    private void requireDelivered(String step, Set<Flag> flags) throws Exception {
        log.add(step);
        Response response = deliver(flags);
        assertThat(response.succeeded())
                .as("needless refusal after %s: %s", log, response.text())
                .isTrue();
        Object wanted = toComparable(Bytes.utf8(new Gateway(commits).format(file)));
        assertThat(product.readServed(file))
                .as("served after %s", log)
                .map(each -> toComparable(each.text()))
                .containsOnly(wanted);
    }

    /** A promotion copies keys, and not their layout. */
    private Object toComparable(Bytes content) {
        return Objects.requireNonNullElse(Document.stored(file, content).keys(), content.toUtf8());
    }
}
