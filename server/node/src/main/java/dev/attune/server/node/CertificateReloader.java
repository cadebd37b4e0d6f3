package dev.attune.server.node;

import dev.attune.api.health.Finding;
import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.options.NodeOptions;
import dev.attune.server.state.NodeThreads;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.transport.CertificateFiles;
import dev.attune.transport.NettyPeerTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads replaced certificate files without a restart. An unusable file is logged once. */
final class CertificateReloader {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);
    private static final long POLL_SECONDS = 30;

    private final List<Watched> all = new ArrayList<>();
    // The expiry times of the certificates in use, which may differ from those in the files.
    private final Map<String, Instant> expiryTimes = new ConcurrentHashMap<>();

    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    /** Activates the current files. */
    interface Use {
        void take() throws IOException;
    }

    /** @param what the option that names the certificate */
    private record Watched(String what, Path certificate, CertificateFiles files, Use use) {}

    CertificateReloader(NodeOptions options, Use api, NettyPeerTransport transport) throws IOException {
        if (options.http().tls().isPresent()) {
            var tls = options.http().tls().get();
            all.add(new Watched(
                    "--tls-certificate", tls.certificate(), new CertificateFiles(tls.certificate(), tls.key()), api));
        }
        if (options.peerTls().isPresent()) {
            var tls = options.peerTls().get();
            all.add(new Watched(
                    "--peer-tls-certificate",
                    tls.certificate(),
                    new CertificateFiles(tls.certificate(), tls.key(), tls.authority()),
                    transport::renewTls));
        }
        for (Watched each : all) expiryTimes.put(each.what, each.files.end());
    }

    /** Returns the earliest expiry time of the certificates in use, in epoch milliseconds; 0 if there are none. */
    long earliestExpiryMillis() {
        return expiryTimes.values().stream()
                .mapToLong(Instant::toEpochMilli)
                .min()
                .orElse(0);
    }

    /** Returns the replaced files that could not be used. */
    List<OpenProblem> listProblems(String node) {
        return refusals.entrySet().stream()
                .map(
                        each -> new OpenProblem(
                                ProblemScope.CLUSTER,
                                Finding.problem(
                                        "certificate-refused",
                                        node + " " + each.getKey(),
                                        node + " cannot use the new files of " + each.getKey() + ": " + each.getValue(),
                                        "Repair them before you restart the node. Until then, it uses the former certificate.")))
                .toList();
    }

    /** Starts checking the files periodically. */
    void start(NodeThreads threads) {
        if (!all.isEmpty()) LeaderTasks.onEveryNode(threads).every(POLL_SECONDS, "certificate-reload", this::poll);
    }

    /** Checks the files now. Blocks while it reads and activates them. */
    synchronized void poll() {
        for (Watched each : all) {
            try {
                if (!each.files.replaced()) continue;
                Instant end = each.files.end();
                each.use.take();
                expiryTimes.put(each.what, end);
                refusals.remove(each.what);
                LOG.info("event=certificate-renewed option={} file={}", each.what, each.certificate);
            } catch (IOException | RuntimeException e) {
                // The previous certificate stays in use: a bad new one must not stop the node.
                refusals.put(each.what, FailureMessages.text(e));
                LOG.warn(
                        "event=certificate-refused option={} reason=\"{}\" next=\"the former one stays in use\"",
                        each.what,
                        FailureMessages.text(e));
            }
        }
    }
}
