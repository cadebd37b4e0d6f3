package dev.attune.server;

import dev.attune.server.login.KubernetesApi;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which a node fetches the keys that sign the tokens of Kubernetes service accounts. */
final class KubernetesSettings {
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    @Option(
            names = "--kubernetes-api",
            paramLabel = "URL",
            description =
                    "The API server behind trust rules with the issuer kubernetes; in a pod, https://kubernetes.default.svc.")
    private @Nullable URI url;

    @Option(
            names = "--kubernetes-ca",
            paramLabel = "PEM",
            description = "CA certificates to trust for it. Default: the pod's")
    private Path ca = SERVICE_ACCOUNT.resolve("ca.crt");

    @Option(
            names = "--kubernetes-token-file",
            paramLabel = "FILE",
            description = "The node's token for it. Default: the pod's")
    private Path tokenFile = SERVICE_ACCOUNT.resolve("token");

    Optional<KubernetesApi> api() {
        return Optional.ofNullable(url).map(each -> new KubernetesApi(each, ca, tokenFile));
    }
}
