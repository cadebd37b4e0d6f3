package dev.attune.cli.command.support;

import dev.attune.api.overview.HistoryPage;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Finds a write by its number. */
public final class WriteLookup {
    private WriteLookup() {}

    /** Returns the page of a history that has only this write. Fails with {@code NOT_FOUND}. */
    public static HistoryPage find(ApiClient client, ApiPath history, long number) {
        HistoryPage page = client.get(
                        history.query("before", Math.max(0, number) + 1).query("limit", 1), HistoryPage.class)
                .body();
        if (page.writes().stream().noneMatch(each -> each.revision() == number))
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "The history has no write " + number + ". To list the writes, use attune history.");
        return new HistoryPage(page.writes(), null, null, null);
    }

    /** Returns the rollout that delivers a write. Fails with {@code NOT_FOUND} if it has none. */
    public static long findRollout(ApiClient client, String environment, long number) {
        HistoryPage.Write write = find(client, ApiPath.environment(environment).resolve("history"), number)
                .writes()
                .get(0);
        Long rollout = write.origin().rollout();
        if (rollout != null) return rollout;
        throw new AttuneException(
                ErrorCode.NOT_FOUND,
                "Write " + number + " is "
                        + ApiWords.outcome(
                                write.result().outcome(), write.result().stopped())
                        + ", and has no rollout. To see it, run: attune history " + environment + " --write " + number);
    }
}
