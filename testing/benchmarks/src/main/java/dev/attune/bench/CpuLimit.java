package dev.attune.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A cgroup that limits the CPU time of its processes, as Kubernetes does for a pod. Needs root.
 */
record CpuLimit(Path group) implements AutoCloseable {
    private static final Path VERSION_1 = Path.of("/sys/fs/cgroup/cpu");
    private static final Path VERSION_2 = Path.of("/sys/fs/cgroup");
    // The kernel's default.
    private static final int PERIOD_MICROS = 100_000;

    static CpuLimit create(double cores) throws IOException {
        boolean version1 = Files.isDirectory(VERSION_1);
        Path group = Files.createTempDirectory(version1 ? VERSION_1 : VERSION_2, "attune-bench");
        Files.writeString(
                group.resolve(version1 ? "cpu.cfs_quota_us" : "cpu.max"),
                Long.toString(Math.round(cores * PERIOD_MICROS)));
        return new CpuLimit(group);
    }

    /** Returns the file to which a process writes its id to enter the group. */
    Path processes() {
        return group.resolve("cgroup.procs");
    }

    /** Deletes the group. Its processes must have exited. */
    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
