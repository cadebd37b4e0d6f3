package dev.attune.cli.command.instances;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.instances.InstanceStatus;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.output.KeyEffectText;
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
        ApiPath path = ApiPath.environment(parts[0])
                .resolve("instances")
                .query("limit", 1000)
                .query("effect", EFFECT)
                .query("app", parts.length == 2 ? parts[1] : null);
        var response = InstancePager.readAll(context, path);
        if (response.body().instances().isEmpty()) context.markNothingFound();
        context.answer(
                response,
                list -> list.instances().isEmpty()
                        ? "no instance reports that it needs a restart"
                        : context.show(table(list.instances())));
        return 0;
    }

    private static Table table(List<InstanceStatus> instances) {
        Table table = Table.of("INSTANCE", "APPLICATION", "IP", "FILE", "KEY", "STATUS", "DETAIL");
        for (var instance : instances)
            for (var file : instance.files())
                for (var key : orEmpty(file.keys()))
                    if (key.effect().equals(EFFECT) || key.effect().equals(KeyStatus.Effect.UNKNOWN.label()))
                        table.row(
                                instance.info().id(),
                                instance.info().application(),
                                instance.info().ip(),
                                file.file(),
                                key.key(),
                                KeyEffectText.describe(key.effect()),
                                key.detail());
        return table;
    }
}
