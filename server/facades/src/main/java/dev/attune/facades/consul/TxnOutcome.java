package dev.attune.facades.consul;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The outcome of a Consul transaction.
 *
 * @param errors the messages by the position of their step; empty if the transaction was applied
 */
record TxnOutcome(List<ObjectNode> results, Map<Integer, String> errors, long revision) {
    TxnOutcome {
        results = List.copyOf(results);
        errors = Map.copyOf(errors);
    }

    Reply toReply() {
        ObjectNode response = Json.object().putNull("Results").putNull("Errors");
        if (errors.isEmpty()) {
            response.putArray("Results").addAll(results);
            return Reply.json(200, response);
        }
        ArrayNode list = response.putArray("Errors");
        new TreeMap<>(errors)
                .forEach((position, message) ->
                        list.addObject().put("OpIndex", position).put("What", message));
        return Reply.json(409, response);
    }
}
