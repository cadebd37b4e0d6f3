package dev.attune.testkit;

import dev.attune.model.os.OperatingSystem;
import dev.attune.testkit.internal.ServerRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Loads the server from the jars inside the testkit's jar. The server and the application do not see each other's
 * libraries, so the versions that Spring Boot manages cannot break it.
 */
final class ServerClassLoader extends URLClassLoader {
    private static final int JAVA_MIN = 25;
    private static final ClassLoader APPLICATION = ServerClassLoader.class.getClassLoader();
    // Written by this module's pom.xml.
    private static final String INDEX = "META-INF/attune-testkit/classpath";
    private static final String BRIDGE = "dev.attune.testkit.bridge.";
    // Taken from the application if it has them. With its SLF4J, its logging configuration applies to the server.
    private static final List<String> SHARED =
            List.of("dev.attune.testkit.internal.", "dev.attune.model.", "org.jspecify.", "org.slf4j.");

    /** Loaded once for all tests. A project that depends on the server itself gets that one. */
    static final ServerRuntime RUNTIME;

    static {
        registerAsParallelCapable();
        RUNTIME = loadRuntime();
    }

    private ServerClassLoader(URL[] jars) {
        super("attune-server", jars, getPlatformClassLoader());
    }

    private static ServerRuntime loadRuntime() {
        if (Runtime.version().feature() < JAVA_MIN)
            throw new IllegalStateException("the tests run on Java "
                    + Runtime.version().feature() + " (expected: " + JAVA_MIN + " or newer, for the testkit's server)");
        try {
            boolean hasServer = APPLICATION.getResource("dev/attune/server/node/AttuneNode.class") != null;
            ClassLoader loader = hasServer ? APPLICATION : unpack();
            return loader.loadClass(BRIDGE + "EmbeddedRuntime")
                    .asSubclass(ServerRuntime.class)
                    .getConstructor()
                    .newInstance();

        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the testkit could not load its server", e);
        }
    }

    private static ServerClassLoader unpack() throws IOException {
        ServerClassLoader loader = new ServerClassLoader(extractJars());
        // Windows cannot delete an open jar. The JVM deletes the files after all shutdown hooks have ended.
        if (OperatingSystem.isWindows())
            Runtime.getRuntime().addShutdownHook(new Thread(loader::closeJars, "attune-testkit-cleanup"));
        return loader;
    }

    private void closeJars() {
        try {
            close();
            // Libraries that read a resource through its URL have opened its jar again, in the JDK's cache.
            for (URL jar : getURLs())
                ((JarURLConnection) URI.create("jar:" + jar + "!/").toURL().openConnection())
                        .getJarFile()
                        .close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL[] extractJars() throws IOException {
        Path directory = Files.createTempDirectory("attune-testkit");
        directory.toFile().deleteOnExit();
        List<URL> jars = new ArrayList<>();
        for (String resource :
                new String(readResource(INDEX), StandardCharsets.UTF_8).strip().split(":")) {
            Path jar = directory.resolve(Path.of(resource).getFileName());
            jar.toFile().deleteOnExit();
            jars.add(Files.write(jar, readResource(resource)).toUri().toURL());
        }
        return jars.toArray(new URL[0]);
    }

    private static byte[] readResource(String name) throws IOException {
        try (InputStream in = APPLICATION.getResourceAsStream(name)) {
            if (in == null) throw new IOException(name + " is missing from attune-testkit");
            return in.readAllBytes();
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(BRIDGE)) return defineBridgeClass(name);
        if (SHARED.stream().noneMatch(name::startsWith)) return super.findClass(name);
        try {
            return APPLICATION.loadClass(name);
        } catch (ClassNotFoundException e) {
            return super.findClass(name);
        }
    }

    private Class<?> defineBridgeClass(String name) throws ClassNotFoundException {
        try {
            byte[] code = readResource(name.replace('.', '/') + ".class");
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
