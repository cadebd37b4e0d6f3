package dev.attune.e2e.domain;

import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.http.HttpOptions;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.ports.Ports;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A centre of one node in this process, and its administrator at a command line. */
final class OneNode implements AutoCloseable {
    private final Path directory;
    private final AttuneNode node;
    private final String token;

    private OneNode(Path directory, AttuneNode node, String token) {
        this.directory = directory;
        this.node = node;
        this.token = token;
    }

    /** Starts a centre whose secret values are sealed with this key. */
    static OneNode start(Path directory, String name, String secretKey, ForeignProtocol... protocols) throws Exception {
        return start(directory, name, secretKey, Steps.DEFAULT, protocols);
    }

    static OneNode start(Path directory, String name, String secretKey, Steps steps, ForeignProtocol... protocols)
            throws Exception {
        Path data = Files.createDirectories(directory.resolve(name));
        Path keys = data.resolve("secret-keys");
        Files.createFile(keys, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(keys, secretKey + "\n");
        AttuneNode node = AttuneNode.start(
                NodeOptions.single(new MemberId(name), data, 0, 0),
                Stream.of(protocols)
                        .map(each -> new FacadeOptions(
                                each,
                                HttpOptions.loopback(Ports.freeWith(-3, -1, 1_000)),
                                each.settings(),
                                Optional.empty()))
                        .toList(),
                steps,
                cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        return new OneNode(directory, node, Files.readString(node.tokenFile()).strip());
    }

    String ok(String input, String... arguments) {
        return cli().ok(input, arguments);
    }

    String refused(String input, String... arguments) {
        return cli().refused(input, arguments);
    }

    /** Returns the command line of a new token with this name and role. */
    InProcessCli as(String name, String role) throws IOException {
        ok("", "token", "create", name, "--role", role, "--to", name + ".token");
        return new InProcessCli(
                directory,
                cli().endpoints(),
                Files.readString(directory.resolve(name + ".token")).strip());
    }

    /** Returns the address of a compatibility API, by its position at the start. */
    String facade(int index) {
        return "http://127.0.0.1:" + node.facadePorts().get(index);
    }

    InProcessCli cli() {
        return new InProcessCli(directory, "http://127.0.0.1:" + node.apiPort(), token);
    }

    @Override
    public void close() {
        node.close();
    }

    /** Returns every stored key with its value, as text. */
    Map<String, String> dump() {
        Map<String, String> all = new TreeMap<>();
        new KeyspaceClient(node.core().keyspace())
                .range(KeyRange.prefix(SystemKeys.of("")), ReadLevel.LINEARIZABLE)
                .forEach(each ->
                        all.put(each.key().toUtf8().substring(1), each.value().toUtf8()));
        return all;
    }

    Keyspace keyspace() {
        return node.core().keyspace();
    }
}
