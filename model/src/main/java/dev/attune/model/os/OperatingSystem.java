package dev.attune.model.os;

/** The operating systems that Attune distinguishes. */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    OTHER;

    /** Returns the system on which this JVM runs. */
    public static OperatingSystem current() {
        String name = System.getProperty("os.name", "");
        if (name.startsWith("Linux")) return LINUX;
        if (name.startsWith("Mac")) return MACOS;
        return name.startsWith("Windows") ? WINDOWS : OTHER;
    }

    public static boolean isWindows() {
        return current() == WINDOWS;
    }
}
