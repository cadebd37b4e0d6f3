package dev.attune.cli.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the TCP ports on which processes listen. It reads {@code /proc}, and so finds none on other systems than Linux. */
final class ListeningPorts {
    private static final String LISTEN = "0A";

    private ListeningPorts() {}

    static Set<Integer> find(Collection<ProcessHandle> processes) {
        Set<String> open = new HashSet<>();
        for (ProcessHandle each : processes) addOpenFiles(each, open);
        Set<Integer> ports = new TreeSet<>();
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6"))
            for (String line : readLines(Path.of(table))) {
                // The number, the local and remote address, the state, five other fields, and the inode.
                String[] fields = line.strip().split(" +", -1);
                if (fields.length > 9 && fields[3].equals(LISTEN) && open.contains("socket:[" + fields[9] + "]"))
                    ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
            }
        return ports;
    }

    private static void addOpenFiles(ProcessHandle process, Set<String> open) {
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path each : descriptors) open.add(readLink(each));
        } catch (IOException | DirectoryIteratorException e) {
            // The process has exited, or belongs to another user.
        }
    }

    private static String readLink(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    private static List<String> readLines(Path table) {
        try {
            return Files.readAllLines(table);
        } catch (IOException e) {
            return List.of();
        }
    }
}
