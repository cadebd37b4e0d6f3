package dev.attune.testkit;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Injects a {@link TestServer} as a test parameter: {@code @ExtendWith(AttuneExtension.class)}. The tests of a class
 * share one server, which starts on first use and stops after the last test. {@link AttuneLevel} sets its level.
 */
public final class AttuneExtension implements ParameterResolver {
    private static final ExtensionContext.Namespace HERE = ExtensionContext.Namespace.create(AttuneExtension.class);

    /** JUnit closes this resource together with its store. */
    @SuppressWarnings("deprecation")
    private record Held(TestServer server) implements ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return TestServer.class.isAssignableFrom(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return server(context);
    }

    /** Returns the server of the test class of {@code context}, and starts it if necessary. */
    public TestServer server(ExtensionContext context) {
        // Use the context of the class, because that of a test method is closed after the test.
        ExtensionContext holder =
                context.getTestMethod().isPresent() ? context.getParent().orElse(context) : context;
        // The level is the key, so that a nested class with another level does not get the outer class's server.
        return holder.getStore(HERE)
                .getOrComputeIfAbsent(findLevel(holder), AttuneExtension::started, Held.class)
                .server();
    }

    private static Optional<Integer> findLevel(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), AttuneLevel.class)
                .map(AttuneLevel::value)
                .or(() -> context.getParent().flatMap(AttuneExtension::findLevel));
    }

    /**
     * An earlier name, kept for existing applications.
     *
     * @deprecated Use {@link #server}.
     */
    @Deprecated
    public TestCentre centre(ExtensionContext context) {
        return (TestCentre) server(context);
    }

    private static Held started(Optional<Integer> level) {
        try {
            return new Held(level.isPresent() ? TestServer.start(level.get()) : TestServer.start());
        } catch (IOException e) {
            throw new ParameterResolutionException("the server did not start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ParameterResolutionException("interrupted while the server started", e);
        }
    }
}
