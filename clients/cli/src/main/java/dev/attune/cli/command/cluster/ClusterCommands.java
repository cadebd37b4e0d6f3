package dev.attune.cli.command.cluster;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.cluster.AddMemberRequest;
import dev.attune.api.cluster.ClusterInfo;
import dev.attune.api.cluster.HistorySettingsRequest;
import dev.attune.api.cluster.MemberInfo;
import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.MemberReport;
import dev.attune.api.cluster.TransferRequest;
import dev.attune.api.kv.CompactResponse;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.os.PrivatePaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.spi.ToolProvider;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code cluster} commands. */
public final class ClusterCommands {
    private static final ApiPath BASE = ApiPath.of("cluster");
    private static final int COPY_BYTES = 64 * 1024;

    private ClusterCommands() {}

    public static CommandLine create() {
        CommandLine snapshot = CommandGroup.create("snapshot", "Save and restore backups.");
        snapshot.addSubcommand("save", new Save());
        snapshot.addSubcommand("restore", new Restore());
        CommandLine cluster = CommandGroup.create("cluster", "Manage cluster nodes and backups.");
        cluster.addSubcommand("status", new Status());
        cluster.addSubcommand("doctor", new DoctorCommand());
        cluster.addSubcommand("members", new Members());
        cluster.addSubcommand("add", new Add());
        cluster.addSubcommand("make-voter", new Promote());
        cluster.addSubcommand("drain", new DrainCommand());
        cluster.addSubcommand("remove", new Remove());
        cluster.addSubcommand("transfer", new Transfer());
        cluster.addSubcommand("rebalance", new Rebalance());
        cluster.addSubcommand("snapshot", snapshot);
        cluster.addSubcommand("accept-restore", new AcceptRestore());
        cluster.addSubcommand("accept-upgrade", new AcceptUpgrade());
        cluster.addSubcommand("compact", new Compact());
        return cluster;
    }

    private static ToolProvider serverTool(String name) {
        return ToolProvider.findFirst(name)
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "this installation has only the client (expected: a full distribution, whose server restores)"));
    }

    private static ApiPath member(String id) {
        return BASE.resolve("members", id);
    }

    @Command(description = "Show the cluster's state as one node sees it.")
    static final class Status extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(BASE, ClusterInfo.class);
            context.answer(response, status -> {
                var table = Table.of("WHAT", "VALUE");
                response.json().properties().forEach(field -> {
                    if (field.getValue().isValueNode())
                        table.row(field.getKey(), field.getValue().asString("null"));
                });
                for (var alarm : status.alarms()) table.row("alarm", alarm);
                return context.show(table) + "\n" + membersTable(context, status);
            });
            return 0;
        }
    }

    @Command(description = "List the members and their status.")
    static final class Members extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(BASE.resolve("members"), MemberList.class);
            context.answer(response.json().path("members"), () -> {
                var table = Table.of(
                        "MEMBER", "KIND", "LEADER", "BEHIND", "DISK FREE", "VERSION", "INSTANCES", "API ADDRESS");
                for (MemberReport each : response.body().members()) {
                    MemberInfo member = each.info();
                    MemberReport.Replica replica = each.replica();
                    table.row(
                            member.id(),
                            member.describeKind() + (Objects.equals(member.drained(), true) ? ", drained" : ""),
                            member.leader() ? "leader" : "",
                            Objects.toString(replica.behind(), ""),
                            diskFree(replica),
                            requireNonNullElse(replica.version(), "no answer"),
                            Objects.toString(replica.instances(), ""),
                            orEmpty(member.apiAddress()));
                }
                return context.show(table);
            });
            return 0;
        }

        private static String diskFree(MemberReport.Replica replica) {
            long all = requireNonNullElse(replica.diskBytes(), 0L);
            return all == 0 ? "" : requireNonNullElse(replica.diskFreeBytes(), 0L) * 100 / all + " %";
        }
    }

    private static String membersTable(CommandContext context, ClusterInfo answer) {
        var table = Table.of("MEMBER", "KIND", "LEADER", "PEER ADDRESS", "API ADDRESS");
        for (var member : answer.members()) {
            table.row(
                    member.id(),
                    member.describeKind(),
                    member.leader() ? "leader" : "",
                    orEmpty(member.peerAddress()),
                    orEmpty(member.apiAddress()));
        }
        return context.show(table);
    }

    @Command(description = "Add a non-voting member (learner). 'attune server --join' does this automatically.")
    static final class Add extends BaseCommand {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "An ID that this cluster has never used.")
        String id = "";

        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "Where other nodes reach it.")
        String peerAddress = "";

        @Override
        public Integer call() {
            var body = new AddMemberRequest(id, peerAddress, null, null);
            JsonNode answer = context.client().call(ApiRequest.json("POST", BASE.resolve("members"), body));
            context.answer(
                    answer,
                    () -> "added " + id + ", which does not vote yet; to let it vote: attune cluster make-voter " + id);
            return 0;
        }
    }

    /** A command that sends one POST or DELETE request for a member. */
    abstract static class OnMember extends BaseCommand {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "The ID of the member.")
        String id = "";

        abstract ApiRequest request();

        abstract String done();

        @Override
        public Integer call() {
            JsonNode answer = context.client().call(request());
            context.answer(answer, this::done);
            return 0;
        }
    }

    @Command(description = "Give a vote to a learner that has caught up with the leader.")
    static final class Promote extends OnMember {
        @Override
        ApiRequest request() {
            return ApiRequest.of("POST", member(id).resolve("promote"));
        }

        @Override
        String done() {
            return id + " votes from now on";
        }
    }

    @Command(description = "Remove a member permanently. Its ID cannot be reused.")
    static final class Remove extends OnMember {
        @Option(names = "--force", description = "Even if the cluster then loses its majority and stops.")
        boolean force;

        @Override
        ApiRequest request() {
            return ApiRequest.of("DELETE", member(id).flag("force", force));
        }

        @Override
        String done() {
            return "removed " + id;
        }
    }

    @Command(description = "Make another member the leader.")
    static final class Transfer extends OnMember {
        @Override
        ApiRequest request() {
            return ApiRequest.json("POST", BASE.resolve("transfer"), new TransferRequest(id));
        }

        @Override
        String done() {
            return id + " is the leader";
        }
    }

    @Command(
            description = {
                "Compact the key history to reduce disk usage and backup size.",
                "Compaction does not delete old releases of config files. To set how long releases are kept, use attune environment settings. The cluster keeps one hour of key history, up to 100000 revisions, and compacts the rest automatically. To change the limits, use --keep-minutes and --keep-revisions."
            })
    static final class Compact extends BaseCommand {
        @Option(names = "--keep-minutes", paramLabel = "N", description = "Retain key history for N minutes.")
        @Nullable Long keepMinutes;

        @Option(names = "--keep-revisions", paramLabel = "N", description = "Retain at most N revisions.")
        @Nullable Long keepRevisions;

        @Override
        public Integer call() {
            if (keepMinutes != null || keepRevisions != null) {
                var settings = new HistorySettingsRequest(keepMinutes, keepRevisions);
                context.client().call(ApiRequest.json("PUT", BASE.resolve("history"), settings));
            }
            var response = context.client().call(ApiRequest.of("POST", BASE.resolve("compact")), CompactResponse.class);
            context.answer(
                    response, answer -> "deleted earlier values from before revision " + answer.compactedBefore());
            return 0;
        }
    }

    @Command(description = "Save a backup of all data to a file.")
    static final class Save extends BaseCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "The backup file. An existing file is replaced.")
        String file = "";

        @Option(names = "--stale", description = "Save from the first node that responds, even without a majority.")
        boolean stale;

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                description = "Read a stopped node's data directory instead. Needs space for its copy next to FILE.")
        @Nullable Path dataDirectory;

        @Override
        public Integer call() throws IOException {
            Path target = context.workingDirectory().resolve(file);
            Path folder = target.toAbsolutePath().getParent();
            if (folder == null) throw new IllegalArgumentException("file: " + file + " (expected: a file name)");
            // A backup contains all values, so only its owner may read it. It is renamed when complete, so that no
            // partial backup is left.
            Path part = PrivatePaths.createTempFile(folder, ".attune-snapshot", ".part");
            long bytes;
            long revision = 0;
            try {
                if (dataDirectory == null) revision = download(part);
                else if (!readDirectory(dataDirectory, part))
                    throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "No backup was saved.");
                bytes = Files.size(part);
                Files.move(part, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
            var saved = CliJson.object().put("file", target.toString()).put("bytes", bytes);
            if (revision > 0) saved.put("revision", revision);
            String text = "saved " + bytes + " bytes to " + file + (revision > 0 ? " at revision " + revision : "");
            context.answer(saved, () -> text);
            context.terminal()
                    .say(
                            "To restore its secrets, you also need the file secret-keys from a node's data directory. Keep a copy apart from the backup.");
            return 0;
        }

        private boolean readDirectory(Path directory, Path to) {
            String[] arguments = {context.workingDirectory().resolve(directory).toString(), to.toString()};
            return serverTool("attune-backup")
                            .run(context.terminal().out(), context.terminal().err(), arguments)
                    == 0;
        }

        private HttpResponse<InputStream> requestBackup() {
            try {
                return context.client()
                        .send(ApiRequest.get(BASE.resolve("snapshot").flag("stale", stale)).stream());
            } catch (AttuneException e) {
                if (stale || e.code().retry() == ErrorCode.Retry.NEVER) throw e;
                throw new AttuneException(
                        e.code(),
                        e.getMessage() + "\nIf the cluster has no majority, add --stale to back up a running node.",
                        e);
            }
        }

        /** Returns the node's revision at the start of the download; 0 if the node does not report it. */
        private long download(Path to) throws IOException {
            var response = requestBackup();
            long total = response.headers().firstValueAsLong("content-length").orElse(0);
            long done = 0;
            try (InputStream in = response.body();
                    OutputStream out = Files.newOutputStream(to);
                    var progress = context.terminal().progress("saving bytes", total)) {
                var buffer = new byte[COPY_BYTES];
                int count;
                while ((count = in.read(buffer)) >= 0) {
                    out.write(buffer, 0, count);
                    done += count;
                    progress.at(done);
                }
            }
            return response.headers().firstValueAsLong("Attune-Revision").orElse(0);
        }
    }

    @Command(
            description = {
                "Create a new cluster's data directory from a backup. Needs no running node.",
                "The backup is checked first. For a multi-node cluster, restore every node from the same backup file, with the same --peers."
            })
    static final class Restore extends BaseCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "The backup file.")
        String file = "";

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                defaultValue = "attune-data",
                description = "The new, empty data directory (default: ./attune-data).")
        String dataDirectory = "";

        @Option(
                names = "--id",
                paramLabel = "ID",
                defaultValue = "n1",
                description = "The ID of this node (default: n1).")
        String id = "";

        @Option(
                names = "--peers",
                paramLabel = "ID=HOST:PORT,...",
                description = "All nodes of the new cluster, including this one.")
        String peers = "";

        @Option(
                names = "--consensus",
                paramLabel = "ENGINE",
                defaultValue = "raft",
                description = "raft or paxos (default: raft).")
        String consensus = "raft";

        @Option(names = "--restore-hold", description = "Send no notifications until attune cluster accept-restore.")
        boolean hold;

        @Option(
                names = "--restore-keys",
                paramLabel = "FILE",
                description = "The old cluster's secret-keys file. Required for a backup with secrets.")
        @Nullable Path keyFile;

        @Option(names = "--restore-without-keys", description = "Restore even secrets that cannot be decrypted.")
        boolean withoutKeys;

        @Override
        public Integer call() {
            ToolProvider tool = serverTool("attune-restore");
            List<String> arguments = new ArrayList<>(List.of(
                    context.workingDirectory().resolve(file).toString(),
                    "--data-dir",
                    context.workingDirectory().resolve(dataDirectory).toString(),
                    "--id",
                    id,
                    "--consensus",
                    consensus));
            if (!peers.isEmpty()) arguments.addAll(List.of("--peers", peers));
            if (hold) arguments.add("--restore-hold");
            if (keyFile != null)
                arguments.add("--restore-keys=" + context.workingDirectory().resolve(keyFile));
            if (withoutKeys) arguments.add("--restore-without-keys");
            return tool.run(context.terminal().out(), context.terminal().err(), arguments.toArray(String[]::new));
        }
    }

    @Command(
            description = {
                "After restoring a backup, tell running applications to use the restored cluster.",
                "The applications switch to the backup's values, even if their current values are newer."
            })
    static final class AcceptRestore extends BaseCommand {
        @Override
        public Integer call() {
            JsonNode answer = context.client().call(ApiRequest.of("POST", BASE.resolve("accept-restore")));
            context.answer(
                    answer,
                    () ->
                            "Applications switch to this cluster when they next connect. To find those that do not: attune cluster doctor");
            return 0;
        }
    }

    @Command(description = "Mark an upgrade's notes in the doctor's list as read.")
    static final class AcceptUpgrade extends BaseCommand {
        @Override
        public Integer call() {
            JsonNode answer = context.client().call(ApiRequest.of("POST", BASE.resolve("accept-upgrade")));
            context.answer(answer, () -> "The notes are removed. The audit log keeps what the upgrade changed.");
            return 0;
        }
    }

    @Command(description = "Move clients off busy nodes, as after a rolling restart.")
    static final class Rebalance extends BaseCommand {
        @Override
        public Integer call() {
            context.answer(
                    context.client().call(ApiRequest.of("POST", BASE.resolve("rebalance"))),
                    () -> "Rebalancing has started and takes up to two minutes. To follow it: attune cluster members");
            return 0;
        }
    }
}
