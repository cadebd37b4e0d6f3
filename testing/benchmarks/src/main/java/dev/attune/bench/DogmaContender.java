package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One Central Dogma server with its defaults. The build does not depend on it, so the classes in {@code src/dogma} are compiled when a
 * benchmark starts. The client has its own class loader, because it needs other versions of Netty and Jackson.
 */
record DogmaContender(String classPath, ClassLoader loader) implements Contender {
    /** @param module the folder {@code testing/benchmarks} */
    static DogmaContender compile(Path module, Path work) throws IOException, InterruptedException {
        Path jars = module.resolve("target/dogma");
        if (!Files.isDirectory(jars))
            throw new IOException(jars + " is missing. Run: mvn -q -f " + module.resolve("dogma-server.xml"));
        Path classes = Files.createDirectory(work.resolve("dogma-classes"));
        List<Path> entries = new ArrayList<>(List.of(classes));
        try (Stream<Path> files = Files.list(jars)) {
            files.sorted().forEach(entries::add);
        }
        String classPath = entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        ProcessLauncher.of(ProcessLauncher.jdkTool("javac"), "-proc:none", "-d", classes.toString())
                .arguments("-cp", classPath + File.pathSeparator + System.getProperty("java.class.path"))
                .arguments(module.resolve("src/dogma/DogmaServer.java").toString())
                .arguments(module.resolve("src/dogma/DogmaPeer.java").toString())
                .runOrFail();
        List<URL> urls = new ArrayList<>();
        for (Path each : entries) urls.add(each.toUri().toURL());
        return new DogmaContender(classPath, new URLClassLoader(urls.toArray(URL[]::new), new PeerOnlyLoader()));
    }

    /** Offers the JDK and {@link Peer}, and hides the rest of this class path. */
    private static final class PeerOnlyLoader extends ClassLoader {
        PeerOnlyLoader() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.equals(Peer.class.getName()) ? Peer.class : super.findClass(name);
        }
    }

    @Override
    public String name() {
        return "dogma";
    }

    @Override
    public boolean supports(Cell.Kind kind) {
        return switch (kind) {
            case START, MEMORY, IDLE_CPU, CONFIG_WRITES, CONFIG_READS, CONFIG_PROPAGATION -> true;
            default -> false;
        };
    }

    @Override
    public List<List<String>> commands(List<Integer> ports, Path directory) {
        return List.of(List.of(
                ProcessLauncher.jdkTool("java"),
                "-cp",
                classPath,
                "DogmaServer",
                directory.resolve("n0").toString(),
                ports.get(0).toString()));
    }

    @Override
    public Peer connect(List<String> endpoints) throws IOException {
        try {
            return loader.loadClass("DogmaPeer")
                    .asSubclass(Peer.class)
                    .getConstructor(int.class)
                    .newInstance(ContenderCluster.parsePort(endpoints.get(0)));
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot create Central Dogma's client", e);
        }
    }

    @Override
    public boolean leads(String endpoint) {
        return true;
    }
}
