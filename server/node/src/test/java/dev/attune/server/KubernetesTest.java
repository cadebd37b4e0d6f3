package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Renders the Helm chart. {@code dist/check/chart} runs it on Kubernetes. */
@Needs("helm version")
final class KubernetesTest {
    private static final String CHART = "../../dist/src/helm/attune";
    private static final Path MANIFEST = Path.of("../../dist/src/kubernetes/attune.yaml");
    private static final Path MANUAL = Path.of("../../docs/operate/kubernetes.md");
    private static final String SEPARATOR = "---\n";

    private static String render(String values) throws IOException, InterruptedException {
        return ProcessLauncher.of("helm", "template", "attune", CHART, "--namespace", "default", "--set", values)
                .runOrFail();
    }

    /** With {@code -Dattune.regenerate=true}, rewrites the manifest below its first comment. */
    @Test
    void plainManifest_isGeneratedFromTheChart() throws Exception {
        // Kubernetes would refuse a second volume for a StatefulSet that an earlier manifest has created.
        String rendered = render("existingSecret=attune-token,tls.existingSecret=attune-tls,backups.enabled=false")
                .replaceAll("(?m)^(# Source: .*)?\n", "");
        String manifest = Files.readString(MANIFEST);
        String expected = manifest.substring(0, manifest.indexOf(SEPARATOR)) + rendered.strip() + "\n";
        if (Boolean.getBoolean("attune.regenerate")) Files.writeString(MANIFEST, expected);

        assertThat(MANIFEST).as("run this test with -Dattune.regenerate=true").hasContent(expected);
    }

    @Test
    void everyVariable_isThatOfAnOption() throws Exception {
        String rendered = render("voters=1,workloadIdentity=true")
                + render("plainHttp=true,trustedProxies={10.0.0.0/8},compatibilityApis.nacos.port=8848,readReplicas=1");
        List<String> named = Pattern.compile("ATTUNE_SERVER_[A-Z_]+")
                .matcher(rendered)
                .results()
                .map(each -> each.group())
                .toList();
        List<String> known = Stream.of(new ServerSettings(), new BackupSettings(), new KubernetesSettings())
                .flatMap(settings -> new CommandLine(settings).getCommandSpec().options().stream())
                .map(each -> EnvironmentOptions.variable(each.longestName()))
                .toList();

        assertThat(named)
                .contains("ATTUNE_SERVER_PLAIN_HTTP", "ATTUNE_SERVER_FACADE")
                .isSubsetOf(known);
    }

    @Test
    void existingCluster_isNeverCreatedOrRestoredAgain() throws Exception {
        assertThat(render("restore=true")).contains("initContainers", "attune-0=attune-0");

        assertThat(render("restore=true,existingCluster=true")).doesNotContain("initContainers", "attune-0=attune-0");
    }

    @Test
    void restore_getsTheEncryptionKeys() throws Exception {
        assertThat(render("restore=true").replaceFirst("(?s).*initContainers:(.*?) containers:.*", "$1"))
                .contains("--restore-keys", "mountPath: /secrets/token", "{name: WITHOUT_KEYS, value: \"false\"}");
        assertThat(render("restore=true,restoreWithoutKeys=true")).contains("{name: WITHOUT_KEYS, value: \"true\"}");
    }

    @Test
    void restore_usesTheEngineOfTheNodes() throws Exception {
        assertThat(render("restore=true")).contains("--consensus \"$CONSENSUS\"", "{name: CONSENSUS, value: \"raft\"}");
        assertThat(render("restore=true,options.consensus=paxos")).contains("{name: CONSENSUS, value: \"paxos\"}");
    }

    @Test
    void certificate_hasEveryEndpointOfTheManual(@TempDir Path folder) throws Exception {
        List<String> hosts = Pattern.compile("https://(attune[a-z-]*\\.config\\.svc):7420")
                .matcher(Files.readString(MANUAL))
                .results()
                .map(each -> '"' + each.group(1) + '"')
                .toList();

        assertThat(hosts).contains("\"attune-nodes.config.svc\"");
        assertThat(renderFile(folder, "tls: {issuerRef: {name: ca}}")).contains(hosts);
    }

    @Test
    void misspeltValue_isRefused() {
        assertThatThrownBy(() -> render("replicas=5")).hasMessageContaining("replicas");
        assertThatThrownBy(() -> render("image.digest=abc")).hasMessageContaining("digest");
    }

    @Test
    void companyValues_reachTheObjects_andLeaveTheSelectors() throws Exception {
        String digest = "sha256:" + "0".repeat(64);

        String rendered = render(String.join(
                ",",
                "image.digest=" + digest,
                "podSecurityContext.runAsNonRoot=true",
                "commonLabels.team=platform",
                "priorityClassName=critical,service.type=LoadBalancer,serviceAccount.name=own",
                "topologySpreadConstraints[0].topologyKey=zone",
                "networkPolicy.enabled=true,offsiteBackups.upload.image=rclone"));

        assertThat(rendered)
                .contains("attune@" + digest, "\"team\":\"platform\"", "priorityClassName: \"critical\"")
                .contains("type: LoadBalancer", "serviceAccountName: \"own\"", "kind: NetworkPolicy", "kind: CronJob")
                .contains("{\"labelSelector\":{\"matchLabels\":{\"app\":\"attune\"}},\"topologyKey\":\"zone\"}")
                .contains("{\"name\":\"HOME\",\"value\":\"/tmp\"}")
                .doesNotContain("runAsUser", "kind: ServiceAccount");
        assertThat(render("podLabels.app=other")).doesNotContain("\"app\":\"other\"", "app: other");
    }

    private static String renderFile(Path folder, String values) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("values.yaml"), values);
        return ProcessLauncher.of("helm", "template", "attune", CHART, "--namespace", "config", "-f", file.toString())
                .runOrFail();
    }

    @ParameterizedTest
    @ValueSource(strings = {"20270102", "20270102.3", "1.2", "'1.10'"})
    void numericTag_isRenderedAsWritten(String tag, @TempDir Path folder) throws Exception {
        assertThat(renderFile(folder, "image: {tag: " + tag + "}")).contains("\"attune:" + tag.replace("'", "") + '"');
    }

    @Test
    void everyObject_hasTheNamespace_alsoThoseOfTheManual(@TempDir Path folder) throws Exception {
        String gateway = Files.readString(MANUAL).replaceFirst("(?s).*gateway-values.yaml\n(.*?)```.*", "$1");

        String rendered = renderFile(folder, gateway + """
                        workloadIdentity: true
                        ingress: {host: a}
                        networkPolicy: {enabled: true}
                        metrics: {tokenSecret: a, rules: "groups: []"}
                        offsiteBackups: {upload: {image: a}}
                        """);

        assertThat(rendered).contains("kind: HTTPRoute", "hostname: attune.config.svc");
        assertThat(rendered.split(SEPARATOR))
                .filteredOn(each -> each.contains("kind:"))
                .allSatisfy(each -> assertThat(each).containsPattern("\n  namespace: \"?config"));
    }

    @Test
    void affinity_replacesOnlyItsOwnKind() throws Exception {
        assertThat(render("affinity.nodeAffinity.a=b")).contains("nodeAffinity: {\"a\":\"b\"}", "weight: 100");
        assertThat(render("affinity.podAntiAffinity.a=b"))
                .containsOnlyOnce("podAntiAffinity")
                .doesNotContain("weight: 100");
    }

    /** As after {@code helm upgrade --reuse-values} from a chart that lacked them. */
    @Test
    void absentValues_haveTheirDefaults() throws Exception {
        String secrets = "existingSecret=token,tls.existingSecret=tls";
        String absent = Stream.of(
                        "image.digest workloadIdentity serviceAccount service networkPolicy offsiteBackups commonLabels",
                        "affinity extraObjects",
                        "podLabels topologySpreadConstraints shutdownDelaySeconds podSecurityContext containerSecurityContext")
                .flatMap(names -> Stream.of(names.split(" ")))
                .map(name -> "," + name + "=null")
                .collect(Collectors.joining());

        assertThat(render(secrets + absent)).isEqualTo(render(secrets));
    }
}
