package dev.attune.server;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Handles operating system signals. By default, a JVM exits on SIGHUP, and exits with a non-zero code on SIGTERM. */
final class ProcessSignals {
    private ProcessSignals() {}

    /**
     * Replaces the JVM's handler of a signal with an action that runs on its own thread. Returns false if that is not
     * possible.
     *
     * @param name without {@code SIG}
     */
    static boolean on(String name, Runnable action) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("handle")) action.run();
            return null;
        };
        try {
            // Uses reflection, because the compiler warns about any use of these classes.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> listener = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, handler);
            signal.getMethod("handle", signal, listener)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            // The JVM lacks these classes, or the signal is already in use.
            return false;
        }
    }
}
