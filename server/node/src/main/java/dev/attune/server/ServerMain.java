package dev.attune.server;

import dev.attune.consensus.LogStatus;
import dev.attune.http.OutboundProxySelector;
import dev.attune.model.AttuneException;
import dev.attune.model.net.ProxySetting;
import dev.attune.model.os.OperatingSystem;
import dev.attune.server.backup.BackupOptions;
import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.login.KubernetesApi;
import dev.attune.server.login.LdapOptions;
import dev.attune.server.login.ProviderOptions;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.node.Restore;
import dev.attune.server.node.WitnessNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.node.autopilot.PrometheusServer;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code attune server}: runs one node until it is stopped. */
@Command(
        name = "attune server",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Start a node of Attune.")
public final class ServerMain implements Callable<Integer> {
    private static final int EXIT_REFUSED = 2;
    private static final int EXIT_FATAL = 3;
    private static final long PROGRESS_SECONDS = 3;

    @Mixin
    private ServerSettings settings = new ServerSettings();

    @Mixin
    private BackupSettings backups = new BackupSettings();

    @Mixin
    private LoginSettings logins = new LoginSettings();

    @Mixin
    private LdapSettings ldap = new LdapSettings();

    @Mixin
    private KubernetesSettings kubernetes = new KubernetesSettings();

    @Mixin
    private PrometheusSettings prometheus = new PrometheusSettings();

    @Mixin
    private LogSettings log = new LogSettings();

    @Option(names = "--train", hidden = true, description = "Start, answer once, stop: for the class-data archive.")
    private boolean train;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by the command-line library
    private CommandSpec spec;

    private final Preparation preparation = Preparation.begin();

    private ServerMain() {}

    /** Exits with code 0 after a requested stop, 2 for invalid settings, and 3 after a fatal error. */
    public static void main(String[] arguments) {
        ProcessDefaults.apply();
        CommandLine line = new CommandLine(new ServerMain());
        line.getCommandSpec().version("attune " + AttuneNode.VERSION);
        // A CDS training run must not join a real cluster, whatever the environment says.
        if (!List.of(arguments).contains("--train"))
            line.setDefaultValueProvider(new EnvironmentOptions(
                    System.getenv(), new ConfigFile(System.getenv(EnvironmentOptions.variable("--config")))));
        int code = line.execute(arguments);
        // Library threads may still be running, but everything that needs closing is closed.
        if (code != 0) Runtime.getRuntime().halt(code);
        System.exit(0);
    }

    @Override
    public Integer call() throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        NodeProcessLifecycle process = new NodeProcessLifecycle(EXIT_FATAL);
        AttuneNode node;
        List<FacadeOptions> facades;
        try {
            log.install();
            if (!train) ProxySetting.read(System.getenv()).ifPresent(OutboundProxySelector::install);
            if (train) settings.useForTraining(Files.createTempDirectory("attune-train"));
            facades = settings.facades();
            Optional<BackupOptions> backup = backups.options();
            Optional<ProviderOptions> provider = logins.provider();
            Optional<LdapOptions> directory = ldap.directory();
            Optional<KubernetesApi> kubernetesApi = kubernetes.api();
            Optional<URI> manual = settings.manualUrl();
            int tokenRate = settings.tokenRateLimit();
            Map<String, PrometheusServer> queried = prometheus.servers();
            Steps metricStep = settings.metricStep();
            NodeOptions options = settings.nodeOptions();
            preparation.await();
            if (settings.restore().isPresent())
                printRestored(Restore.into(options, settings.restore().get(), settings.restoreChoices()), out);
            if (options.isWitness()) {
                WitnessNode witness = WitnessNode.start(options, process::fatal);
                process.follow(witness::close, witness::renewCertificates);
                announce(witness, out);
                promote(witness.status(), out);
                Thread.currentThread().join();
                return 0;
            }
            node = AttuneNode.start(options, facades, metricStep, process::fatal);
            node.usePrometheus(queried);
            backup.ifPresent(node::saveBackups);
            provider.ifPresent(node::allowLogins);
            directory.ifPresent(node::useDirectory);
            kubernetesApi.ifPresent(node::useKubernetes);
            manual.ifPresent(node::linkManual);
            node.limitTokenRate(tokenRate);
            if (settings.balancesClients()) node.core().loads().enable();
        } catch (AttuneException | IllegalArgumentException | IOException e) {
            String message = FailureMessages.text(e);
            err.println("attune server: " + message);
            String reason = e.getCause() == null ? "" : FailureMessages.text(e.getCause());
            if (!message.contains(reason)) err.println("  because: " + reason);
            err.flush();
            return isTemporary(e) ? EXIT_FATAL : EXIT_REFUSED;
        }
        if (train) {
            node.ready().get(20, TimeUnit.SECONDS);
            CdsWarmup.run(node);
            node.close();
            CdsWarmupCluster.run(settings.dataDirectory().resolveSibling("cluster"));
            return 0;
        }
        process.follow(node::close, node::renewCertificates);
        announce(node, facades, out);
        promote(node.core().status(), out);
        Thread.currentThread().join();
        return 0;
    }

    /** Returns whether a later start may succeed with the same settings: a port is in use, or a name does not resolve. */
    private static boolean isTemporary(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof BindException || cause instanceof UnknownHostException) return true;
        return false;
    }

    private void promote(LogStatus status, PrintWriter out) throws IOException, InterruptedException {
        Optional<VoterPromotion> promotion = settings.promotion(status.membership());
        if (promotion.isEmpty()) return;
        promotion.get().finish(line -> {
            out.println(line);
            out.flush();
        });
    }

    private void announce(WitnessNode node, PrintWriter out) throws InterruptedException {
        out.println(
                "attune " + AttuneNode.VERSION + "  witness " + settings.id() + "  data " + settings.dataDirectory());
        out.println("  health " + settings.scheme() + "://" + settings.listenHost() + ":" + node.apiPort());
        out.println("  peers  " + settings.peerHost() + ":" + node.peerPort());
        out.flush();
        boolean reported = false;
        while (true) {
            try {
                node.ready().get(PROGRESS_SECONDS, TimeUnit.SECONDS);
                break;
            } catch (TimeoutException e) {
                if (!reported) out.println("  waiting for a leader");
                reported = true;
                out.flush();
            } catch (ExecutionException e) {
                // The node is being closed.
                return;
            }
        }
        out.println("ready: it votes and keeps no data; clients connect to the other nodes.");
        out.flush();
    }

    private static void printRestored(Restore.Restored restored, PrintWriter out) {

        out.println(restored.describe());
        out.flush();
    }

    private void announce(AttuneNode node, List<FacadeOptions> facades, PrintWriter out)
            throws InterruptedException, IOException {
        String api = settings.scheme() + "://" + settings.listenHost() + ":" + node.apiPort();
        out.println("attune " + AttuneNode.VERSION + "  node " + settings.id() + "  data " + settings.dataDirectory());
        if (OperatingSystem.current() != OperatingSystem.LINUX)
            out.println("  note   for development only; run production nodes on Linux");
        out.println("  API    " + api);
        // Set by the image.
        if (System.getenv("container") != null && settings.listenHost().equals("127.0.0.1"))
            out.println("         a published port cannot reach this address; add --listen 0.0.0.0:7420 --plain-http");
        out.println("  web    " + api + "/console/ (for a login link, run: attune console)");
        out.println("  manual " + api + "/manual/");
        out.println("  peers  " + settings.peerHost() + ":" + node.peerPort());
        for (int i = 0; i < facades.size(); i++) {
            FacadeOptions facade = facades.get(i);
            String environment = facade.settings().get("env");
            out.println(
                    "  facade " + facade.protocol().name() + " " + facade.http().host() + ":"
                            + node.facadePorts().get(i) + (environment == null ? "" : " (env=" + environment + ")"));
        }
        out.flush();
        String reported = "";
        while (true) {
            try {
                node.ready().get(PROGRESS_SECONDS, TimeUnit.SECONDS);
                break;
            } catch (TimeoutException e) {
                String reason = node.core()
                        .notReady()
                        .or(node.core().replica()::describeStaleness)
                        .orElse("almost ready");
                if (!reason.equals(reported)) out.println("  waiting: " + reason);
                reported = reason;
                out.flush();
            } catch (ExecutionException e) {
                // The node is being closed.
                return;
            }
        }
        Path token = node.tokenFile();
        Instant ends = node.isAdministratorToken(token)
                ? Files.getLastModifiedTime(token)
                        .toInstant()
                        .plus(AttuneNode.firstTokenLifetime())
                        .truncatedTo(ChronoUnit.MINUTES)
                : Instant.MIN;
        if (ends.isAfter(Instant.now())) {
            out.println("  token  " + token + " (administrator; readable by you only; until " + ends + ")");
            out.println("         create a permanent one: attune token create YOUR_NAME --role admin --to FILE");
            out.println("ready. Next:");
            String endpoint = node.apiPort() == 7420 ? "" : " --endpoints " + api;
            String put = "attune put prod/orders/application.properties";
            String example = OperatingSystem.isWindows()
                    ? put + " --text greeting=hello --token-file \"" + token + "\""
                    : "echo 'greeting=hello' | " + put + " --token-file " + token;
            out.println("  " + example + endpoint);
        } else {
            out.println("ready. " + settings.describeTokenLocation(node::isAdministratorToken));
        }
        out.flush();
    }
}
