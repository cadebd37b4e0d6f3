package dev.attune.cli.command.instances;

import static dev.attune.api.ApiValues.orEmpty;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.api.instances.InstanceList;
import dev.attune.api.instances.InstanceSearchResponse;
import dev.attune.api.instances.InstanceStatus;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.config.KeyStatus;
import java.util.List;

/** Lists the instances that need a restart to use a released value. */
final class PendingRestarts {
    private static final String EFFECT = KeyStatus.Effect.RESTART_REQUIRED.label();

    private PendingRestarts() {}

    /** Prints the instances of {@code ENV} or {@code ENV/APP} and returns the exit code. */
    static int show(CommandContext context, String address) {
        String[] parts = address.split("/", -1);
        if (parts.length > 2)
            throw new IllegalArgumentException("application: " + address + " (expected: ENV or ENV/APP)");
        String path = "/api/v1/envs/" + ApiRequest.encode(parts[0]) + "/instances?limit=1000&effect=" + EFFECT
                + (parts.length == 2 ? "&app=" + ApiRequest.encode(parts[1]) : "");
        ObjectNode all = CliJson.object();
        ArrayNode instances = all.putArray("instances");
        String after = "";
        do {
            var page = context.client()
                    .get(
                            path + (after.isEmpty() ? "" : "&after=" + ApiRequest.encode(after)),
                            InstanceSearchResponse.class);
            page.json().path("instances").forEach(instances::add);
            after = orEmpty(page.body().after());
        } while (!after.isEmpty());
        context.answer(
                new ApiResponse<>(all, InstanceList.class),
                list -> instances.isEmpty()
                        ? "no instance reports that it needs a restart"
                        : context.show(table(list.instances())));
        return 0;
    }

    private static Table table(List<InstanceStatus> instances) {
        Table table = Table.of("INSTANCE", "APPLICATION", "IP", "FILE", "KEY", "DETAIL");
        for (var instance : instances)
            for (var file : instance.files())
                for (var key : orEmpty(file.keys()))
                    if (key.effect().equals(EFFECT))
                        table.row(
                                instance.info().id(),
                                instance.info().application(),
                                instance.info().ip(),
                                file.file(),
                                key.key(),
                                key.detail());
        return table;
    }
}
