package dev.attune.server.login;

import java.net.URI;
import java.nio.file.Path;

/**
 * The API server that signs service account tokens. Both files are read for each request, because Kubernetes replaces them.
 *
 * @param tokenFile the node's own token, which is sent to this address only
 */
public record KubernetesApi(URI url, Path ca, Path tokenFile) {
    public KubernetesApi {
        if (!ProviderOptions.isProtected(url))
            throw new IllegalArgumentException(
                    "--kubernetes-api: not usable (expected: as in https://kubernetes.default.svc)");
    }
}
