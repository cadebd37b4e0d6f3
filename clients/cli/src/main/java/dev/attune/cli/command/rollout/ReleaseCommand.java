package dev.attune.cli.command.rollout;

import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CreatesNames;
import dev.attune.cli.command.support.EncodedContent;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.OverlayNote;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code release} command, which delivers releases by a rollout. */
@Command(
        description = {
            "Release files in an all-or-nothing or staged rollout.",
            "Without stages, or with --wait, it exits with 0 if the rollout was released, 8 if it was refused and 9 if it was stopped or undone. Otherwise, 0 means only that it has started."
        })
public final class ReleaseCommand extends BaseCommand implements CreatesNames {
    @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
    String environment = "";

    @Option(
            names = "--put",
            paramLabel = "APP[/OVERLAY]/FILE=LOCAL",
            description = "Create or replace this file from a local one. Repeatable.")
    Map<String, String> puts = new LinkedHashMap<>();

    @Option(
            names = "--rollback",
            paramLabel = "APP[/OVERLAY]/FILE=RELEASE",
            description = "Restore an earlier release. Repeatable.")
    Map<String, Long> rollbacks = new LinkedHashMap<>();

    @Option(
            names = "--set",
            paramLabel = "APP[/OVERLAY]/FILE:KEY=VALUE",
            description = "Set a key of a file. Repeatable.")
    Map<String, String> sets = new LinkedHashMap<>();

    @Option(names = "--delete", paramLabel = "APP[/OVERLAY]/FILE", description = "Delete this file. Repeatable.")
    List<String> deletes = new ArrayList<>();

    @Mixin
    RolloutOptions how = new RolloutOptions();

    @Mixin
    IntendedOption intended = new IntendedOption();

    @Mixin
    MessageOption message = new MessageOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        ApiClient client = context.client();
        var started = new RolloutQueue(context, client, environment)
                .startInTurn(
                        body(),
                        this::listKeyEdits,
                        body -> client.call(
                                ApiRequest.json("POST", intended.addTo(RolloutCommands.path(environment)), body),
                                RolloutInfo.class));
        for (String address : puts.keySet())
            OverlayNote.print(context, FileAddress.parse(environment + "/" + address, null));
        return how.started(context, client, environment, started);
    }

    private RolloutQueue.Edits listKeyEdits() {
        Map<Coordinate, Set<String>> keys = new LinkedHashMap<>();
        groupByFile(sets)
                .forEach((address, values) ->
                        keys.put(FileAddress.parse(environment + "/" + address, null), values.keySet()));
        return new RolloutQueue.Edits(keys, List.of());
    }

    private StartRolloutRequest body() throws IOException {
        List<StartRolloutRequest.Edit> files = new ArrayList<>();
        for (Map.Entry<String, String> put : puts.entrySet()) {
            byte[] text = InputReader.read(put.getValue(), context.terminal(), context.workingDirectory());
            files.add(toEdit(put.getKey(), text, null, null, null));
        }
        groupByFile(sets).forEach((address, keys) -> files.add(toEdit(address, null, keys, null, null)));
        rollbacks.forEach((address, release) -> files.add(toEdit(address, null, null, release, null)));
        for (String address : deletes) files.add(toEdit(address, null, null, null, true));
        if (files.isEmpty())
            throw new IllegalArgumentException("nothing to release (expected: --put, --set, --rollback or --delete)");
        return how.body(context, message.text(), files);
    }

    private StartRolloutRequest.Edit toEdit(
            String address,
            byte @Nullable [] bytes,
            @Nullable Map<String, String> keys,
            @Nullable Long release,
            @Nullable Boolean delete) {
        Coordinate file = FileAddress.parse(environment + "/" + address, null);
        EncodedContent content = EncodedContent.of(bytes);
        return new StartRolloutRequest.Edit(
                file.application(),
                file.cluster(),
                file.file(),
                content.text(),
                keys,
                release,
                delete,
                null,
                content.base64());
    }

    /** Returns the values of {@code --set} by file and key. */
    static Map<String, Map<String, String>> groupByFile(Map<String, String> sets) {
        Map<String, Map<String, String>> changed = new LinkedHashMap<>();
        sets.forEach((where, value) -> {
            int colon = where.indexOf(':');
            if (colon < 1)
                throw new IllegalArgumentException("--set: " + where + " (expected: as in app/file.yaml:key=value)");
            changed.computeIfAbsent(where.substring(0, colon), each -> new LinkedHashMap<>())
                    .put(where.substring(colon + 1), value);
        });
        return changed;
    }
}
