package dev.attune.cli.command.files;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HistoryPage;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits for the results of some writes' bake times, for {@code attune history --wait}. Not thread-safe. */
final class BakeWait {
    private static final long POLL_MILLIS = 2_000;
    // The leader starts a bake time within about two seconds of the write.
    private static final int POLLS_FOR_START = 8;
    // An election takes seconds.
    private static final int FAILED_POLLS_MAX = 30;

    private final Supplier<HistoryPage> history;
    private final Consumer<String> messages;

    BakeWait(Supplier<HistoryPage> history, Consumer<String> messages) {
        this.history = history;
        this.messages = messages;
    }

    /** Returns the newest write other than a tuning step, and all that are baking. */
    static List<HistoryPage.Write> selectRecent(List<HistoryPage.Write> writes) {
        HistoryPage.Write newest =
                writes.stream().filter(each -> !isTuning(each)).findFirst().orElse(null);
        return writes.stream()
                .filter(each -> each.equals(newest) || has(each, "baking"))
                .toList();
    }

    /** Returns the writes once each has its result, or one is worse. */
    List<HistoryPage.Write> await(List<HistoryPage.Write> selected) throws InterruptedException {
        Set<Long> revisions = selected.stream().map(HistoryPage.Write::revision).collect(Collectors.toSet());
        List<HistoryPage.Write> writes = selected;
        String shown = "";
        for (int unstarted = 0, failed = 0; writes.stream().noneMatch(each -> has(each, "worse")); ) {
            boolean inProgress =
                    writes.stream().anyMatch(each -> each.result().outcome().equals("in-progress"));
            Optional<String> until = writes.stream()
                    .flatMap(each -> ApiValues.orEmpty(each.bake()).stream())
                    .flatMap(each -> Stream.ofNullable(each.until()))
                    .max(Comparator.comparing(Instant::parse));
            unstarted = inProgress ? 0 : unstarted + 1;
            boolean mayStart = unstarted <= POLLS_FOR_START
                    && writes.stream().anyMatch(each -> each.bake() == null && !isTuning(each));
            if (!inProgress && until.isEmpty() && !mayStart) break;

            String now = inProgress
                    ? "Waiting for a write in progress."
                    : until.map(time -> "Baking until " + TimeFormatter.show(time) + ".")
                            .orElse(shown);
            if (!now.equals(shown)) messages.accept(now);
            shown = now;
            Thread.sleep(POLL_MILLIS);
            try {
                writes = history.get().writes().stream()
                        .filter(each -> revisions.contains(each.revision()))
                        .toList();
                failed = 0;
            } catch (AttuneException e) {
                if (e.code().retry() == ErrorCode.Retry.NEVER || ++failed > FAILED_POLLS_MAX) throw e;
            }
        }
        return writes;
    }

    /** A write counts as judged if one of its applications is, because a shared file often has a quiet importer. */
    static int toExitCode(List<HistoryPage.Write> writes) {
        if (writes.stream().anyMatch(each -> has(each, "worse"))) return HistoryCommand.WORSE;
        List<HistoryPage.Write> expected =
                writes.stream().filter(each -> !isTuning(each)).toList();
        return !expected.isEmpty() && expected.stream().allMatch(each -> has(each, "no-harm-seen"))
                ? 0
                : HistoryCommand.NOT_JUDGED;
    }

    private static boolean isTuning(HistoryPage.Write write) {
        return write.files().stream().allMatch(each -> each.action().equals("tuning"));
    }

    private static boolean has(HistoryPage.Write write, String result) {
        return ApiValues.orEmpty(write.bake()).stream()
                .anyMatch(each -> each.result().equals(result));
    }
}
