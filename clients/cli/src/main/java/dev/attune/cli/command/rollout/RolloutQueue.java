package dev.attune.cli.command.rollout;

import dev.attune.api.files.DiffResponse;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutList;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Implements {@code --if-busy queue} for edits of single keys. A rollout that the server queues keeps its content, which lacks the values of the
 * rollouts before it. Where that would revert their keys, the command waits instead, and sends its edit afterwards.
 */
final class RolloutQueue {
    private final CommandContext context;
    private final ApiClient client;
    private final String environment;

    /**
     * @param keys for each edited file, the keys that are meant to replace the values of a running rollout
     * @param ownRollouts the rollouts that the request itself continues or stops
     */
    record Edits(Map<Coordinate, Set<String>> keys, List<Long> ownRollouts) {}

    RolloutQueue(CommandContext context, ApiClient client, String environment) {
        this.context = context;
        this.client = client;
        this.environment = environment;
    }

    /** Sends a request once it would revert no other rollout, and returns the response. */
    <T> T startInTurn(StartRolloutRequest request, Supplier<Edits> edits, Function<StartRolloutRequest, T> send)
            throws InterruptedException {
        while ("queue".equals(request.taken()) && awaitOthers(edits.get())) {
            try {
                return send.apply(withoutQueueing(request));
            } catch (AttuneException e) {
                // Another waiting command may have been faster. Any other failure recurs below.
                if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            }
        }
        return send.apply(request);
    }

    /** Waits for the end of a rollout, whatever its outcome. */
    void await(long number) throws InterruptedException {
        context.terminal().say("Waiting for rollout " + number + ", which is changing the same file.");
        ApplyRollouts.follow(context, client, environment, number);
    }

    /** Returns whether there was a rollout to wait for. */
    private boolean awaitOthers(Edits edits) throws InterruptedException {
        if (edits.keys().isEmpty()) return false;
        for (boolean waited = false; ; waited = true) {
            Optional<RolloutInfo> other =
                    client.get(RolloutCommands.path(environment), RolloutList.class).body().rollouts().stream()
                            .filter(each -> !each.progress().ended()
                                    && !edits.ownRollouts().contains(each.number()))
                            .filter(each -> each.plan().files().stream().anyMatch(move -> wouldRevert(edits, move)))
                            .findFirst();
            if (other.isEmpty()) return waited;
            await(other.get().number());
        }
    }

    private boolean wouldRevert(Edits edits, RolloutInfo.Move move) {
        Coordinate file = new Coordinate(environment, move.application(), move.cluster(), move.file());
        Set<String> own = edits.keys().get(file);
        if (own == null || move.before() == move.after()) return false;
        if (own.isEmpty() || move.before() == 0 || move.after() == 0) return true;
        ApiPath diff =
                ApiPath.file(file).resolve("diff").query("from", move.before()).query("to", move.after());
        List<DiffResponse.Key> changed =
                client.get(diff, DiffResponse.class).body().keys();
        return changed.isEmpty()
                || changed.stream().anyMatch(each -> each.profile() != null || !own.contains(each.key()));
    }

    private static StartRolloutRequest withoutQueueing(StartRolloutRequest request) {
        return new StartRolloutRequest(
                request.message(),
                request.files(),
                request.strategy(),
                request.quorumPercent(),
                request.seconds(),
                request.stages(),
                request.tolerance(),
                request.webhook(),
                "refuse",
                request.guards(),
                request.restart());
    }
}
