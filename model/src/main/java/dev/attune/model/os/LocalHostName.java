package dev.attune.model.os;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;

/** Reads the name of this host. */
public final class LocalHostName {
    private LocalHostName() {}

    /** Returns the name, or {@code localhost} if it is unknown. */
    public static String read() {
        // Java also resolves the name, which takes five seconds on a Mac that does not know it.
        String name = OperatingSystem.current() == OperatingSystem.MACOS ? runHostname() : "";
        try {
            return name.isEmpty() ? InetAddress.getLocalHost().getHostName() : name;
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Returns the output of the system's command; empty if it fails. */
    private static String runHostname() {
        try (InputStream output = new ProcessBuilder("/bin/hostname").start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
