package dev.attune.cli.process;

import dev.attune.cli.output.Terminal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Treats SIGTERM as the normal end of commands that run until they are stopped, because service managers treat any exit
 * code other than 0 as a failure.
 */
public final class TerminationSignal {
    private TerminationSignal() {}

    /** Makes SIGTERM exit the process with code 0 from now on. The JVM's shutdown hooks close the resources. */
    public static void accept(Terminal terminal) {
        accept(terminal, Runnable::run);
    }

    /** Like {@link #accept(Terminal)}. {@code finish} ends the work in progress, and then runs the exit on the calling thread. */
    public static void accept(Terminal terminal, Consumer<Runnable> finish) {
        handle(
                "TERM",
                () -> finish.accept(() -> {
                    terminal.say("attune: stopped by SIGTERM");
                    System.exit(0);
                }));
    }

    /** Passes Ctrl-C to {@code cancel} from now on. If that returns false, the process ends as usual. */
    public static void cancelOnInterrupt(Terminal terminal, BooleanSupplier cancel) {
        handle("INT", () -> {
            if (cancel.getAsBoolean()) terminal.say("\ncancelling; press Ctrl-C again to quit without waiting");
            else System.exit(130);
        });
    }

    /** Runs {@code action} on a new thread whenever this process receives the signal {@code name}. */
    static void handle(String name, Runnable action) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("handle")) action.run();
            return null;
        };
        try {
            // Use reflection, because the compiler warns about any direct use of this class.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> listener = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, handler);
            signal.getMethod("handle", signal, listener)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
        } catch (ReflectiveOperationException e) {
            // This JVM or operating system does not offer the signal; its default action stays.
        }
    }
}
