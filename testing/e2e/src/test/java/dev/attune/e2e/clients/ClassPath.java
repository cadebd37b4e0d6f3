package dev.attune.e2e.clients;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.DependencyRequest;

/**
 * Finds libraries with all that they need, as a build of their own would: in the local repository of the build that runs
 * the tests, else where its settings say.
 */
public final class ClassPath {
    private ClassPath() {}

    /** @param libraries as {@code group:artifact:version} */
    static String of(String... libraries) throws RepositoryException {
        return find(Optional.empty(), libraries);
    }

    /**
     * The same with the versions of what they need that belong together.
     *
     * @param versions the bill of materials that names them
     */
    public static String with(String versions, String... libraries) throws RepositoryException {
        return find(Optional.of(versions.replaceFirst(":([^:]+)$", ":pom:$1")), libraries);
    }

    private static String find(Optional<String> versions, String... libraries) throws RepositoryException {
        List<Dependency> wanted = new ArrayList<>();
        for (String each : libraries) wanted.add(new Dependency(new DefaultArtifact(each), "runtime"));
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(overrides())) {
            CollectRequest all = new CollectRequest(wanted, List.of(), maven.remoteRepositories());
            if (versions.isPresent()) {
                ArtifactDescriptorRequest bill = new ArtifactDescriptorRequest(
                        new DefaultArtifact(versions.get()), maven.remoteRepositories(), null);
                all.setManagedDependencies(maven.repositorySystem()
                        .readArtifactDescriptor(maven.repositorySystemSession(), bill)
                        .getManagedDependencies());
            }
            return maven
                    .repositorySystem()
                    .resolveDependencies(maven.repositorySystemSession(), new DependencyRequest(all, null))
                    .getArtifactResults()
                    .stream()
                    .map(each -> each.getArtifact().getFile().toString())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static ContextOverrides overrides() {
        ContextOverrides.Builder overrides = ContextOverrides.create().withUserSettings(true);
        // Without them, as when an IDE runs the tests, the user's usual ones count.
        path("attune.maven.repository").ifPresent(overrides::withLocalRepositoryOverride);
        path("attune.maven.userSettings").ifPresent(overrides::withUserSettingsXmlOverride);
        path("attune.maven.globalSettings").ifPresent(overrides::withGlobalSettingsXmlOverride);
        return overrides.build();
    }

    private static Optional<Path> path(String property) {
        return Optional.ofNullable(System.getProperty(property))
                .filter(each -> !each.isEmpty() && !each.startsWith("${"))
                .map(Path::of);
    }
}
