package dev.attune.cli.command.support;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import org.jspecify.annotations.Nullable;

/** A file on the command line: {@code env/app/file} or {@code env/app/cluster/file}. Only the second form can have folders. */
public final class FileAddress {
    private FileAddress() {}

    /** Parses an address; {@code cluster} is the flag's value, null when not given. */
    public static Coordinate parse(String text, @Nullable String cluster) {
        String[] parts = text.split("/", 4);
        if (parts.length == 3) {
            return new Coordinate(parts[0], parts[1], cluster == null ? Coordinate.DEFAULT_CLUSTER : cluster, parts[2]);
        }
        if (parts.length != 4) {
            throw new IllegalArgumentException("file: " + text + " (expected: env/app/file or env/app/overlay/file)");
        }
        if (cluster != null && !cluster.equals(parts[2])) {
            throw new IllegalArgumentException(
                    "--overlay: " + cluster + " (expected: " + parts[2] + ", as in " + text + ")");
        }
        return new Coordinate(parts[0], parts[1], parts[2], parts[3]);
    }

    /** Formats an address, and omits the overlay if it is the default. */
    public static String show(Coordinate file) {
        boolean plain = file.cluster().equals(Coordinate.DEFAULT_CLUSTER) && !Names.hasFolder(file.file());
        return file.environment() + "/" + file.application() + "/" + (plain ? "" : file.cluster() + "/") + file.file();
    }
}
