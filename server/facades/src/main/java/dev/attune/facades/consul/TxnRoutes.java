package dev.attune.facades.consul;

import dev.attune.access.Permission;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The route {@code /v1/txn}. */
final class TxnRoutes {
    private static final int STEPS_MAX = 64;

    private final ConsulTxnRunner transactions;
    private final ConsulStatusRoutes status;

    TxnRoutes(ConsulTxnRunner transactions, ConsulStatusRoutes status) {
        this.transactions = transactions;
        this.status = status;
    }

    void mount(ConsulParameters table) {
        table.add(Route.put("/v1/txn", Permission.READ_KEYS, "consulTxn", this::run));
    }

    private Reply run(Request request) {
        JsonNode operations = Json.tree(request.body());
        if (!operations.isArray() && !operations.isNull())
            throw ConsulReplies.invalid("Failed to parse body (expected: an array)");
        if (operations.size() > STEPS_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "Transaction contains too many operations (" + operations.size() + " > " + STEPS_MAX + ")");
        List<TxnStep> steps = new ArrayList<>();
        for (JsonNode each : operations) steps.add(TxnStep.parse(each));
        if (steps.stream().anyMatch(TxnStep::writes))
            return transactions
                    .run(request.principal(), steps, ReadLevel.LINEARIZABLE)
                    .toReply();
        TxnOutcome outcome = transactions.run(request.principal(), steps, ConsulParameters.parseReadLevel(request));
        return status.addHeaders(request, outcome.toReply(), outcome.revision());
    }
}
