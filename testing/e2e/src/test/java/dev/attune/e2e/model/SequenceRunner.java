package dev.attune.e2e.model;

import dev.attune.http.DirectCaller;
import dev.attune.http.Problems;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.files.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Runs a sequence on a new model and a new node, until they differ. */
final class SequenceRunner implements AutoCloseable {
    private final Logger log = Logger.getLogger("dev.attune");
    private final DirectCaller requests = new DirectCaller();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Secrets secrets;
    private final SourceFolder source;

    SequenceRunner(Path directory) throws IOException {
        // Each rollout would log several lines.
        log.setLevel(Level.SEVERE);
        Path keys = Files.createTempFile(directory, "keys", "");
        Files.writeString(keys, "k1 " + Base64.getEncoder().encodeToString(new byte[SecretKeys.KEY_BYTES]));
        secrets = new Secrets(SecretKeys.read(keys));
        source = new SourceFolder(directory);
    }

    InMemoryNode createNode() {
        return new InMemoryNode(requests, secrets, timer, false);
    }

    InMemoryNode createProtectingNode() {
        return new InMemoryNode(requests, secrets, timer, true);
    }

    Optional<Difference> run(List<Step> steps, RunStatistics statistics) {
        List<Step> ran = new ArrayList<>();
        try {
            InMemoryNode node = createNode();
            // Random edits can remove every key of a content.
            node.accept("empty-content");
            source.reset(node, steps.stream().anyMatch(step -> step.kind() == StepKind.RERUN_OLD));
            ProductDriver product = new ProductDriver(node, source);
            source.adopt();
            if (steps.stream().anyMatch(step -> step.kind() == StepKind.OVERLOAD || step.kind() == StepKind.PIN))
                product.addPolicy();
            ReferenceModel model = new ReferenceModel(statistics::countException);
            StepChecker checker = new StepChecker(model.writes);
            HistoryInvariant history = new HistoryInvariant();
            for (Step step : steps) {
                if (!model.canRun(step) || !product.canRun(step)) continue;
                ran.add(step);
                Observation actual = product.run(step, model.draft(step));
                Outcome expected = model.run(step, actual);
                statistics.count(step.kind(), expected);
                Optional<String> difference =
                        history.check(step, product.readCurrent(), actual).or(() -> checker.compare(expected, actual));
                if (difference.isPresent())
                    return Optional.of(new Difference(
                            ran,
                            difference.get() + "\n    response: "
                                    + actual.response().summarize()));
            }
            return Optional.empty();
        } catch (Exception e) {
            return Optional.of(new Difference(
                    ran,
                    "error: " + e + " at "
                            + Stream.of(Problems.unwrap(e).getStackTrace())
                                    .limit(4)
                                    .toList()));
        }
    }

    @Override
    public void close() {
        log.setLevel(null);
        requests.close();
        timer.shutdownNow();
    }
}
