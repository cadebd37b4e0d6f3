package dev.attune.config.release;

import dev.attune.config.record.Digits;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The layout of files in the system key space.
 *
 * <pre>
 * file/{environment}/{application}/active/{cluster}/{file}            the pointer
 * file/{environment}/{application}/release/{cluster}/{file}/{number}  a release; 19 digits, so that keys sort as numbers
 * </pre>
 *
 * <p>A slash in a file name is stored as a tilde, so addresses cannot collide. The keys of one application form one
 * range, with the pointers first.
 */
public final class FileKeys {
    private static final String ROOT = "file/";
    private static final String ACTIVE = "/active/";
    private static final String RELEASE = "/release/";

    private static final KeyRange ALL = prefix(ROOT);

    private FileKeys() {}

    /** The key of a file's pointer. */
    public static Bytes pointer(Coordinate file) {
        return SystemKeys.join(
                ROOT,
                file.environment(),
                "/",
                file.application(),
                ACTIVE,
                file.cluster(),
                "/",
                Names.toSegment(file.file()));
    }

    /** Returns the first key after a file's pointer. */
    public static Bytes behindPointer(Coordinate file) {
        return pointer(file).concat(Bytes.utf8("\0"));
    }

    /** The key of one release of a file. */
    public static Bytes release(Coordinate file, long number) {
        return SystemKeys.join(
                ROOT,
                file.environment(),
                "/",
                file.application(),
                RELEASE,
                file.cluster(),
                "/",
                Names.toSegment(file.file()),
                "/",
                Digits.padded(number, 19));
    }

    /** The releases of a file with {@code from <= number < to}. */
    public static KeyRange releases(Coordinate file, long from, long to) {
        return new KeyRange(release(file, from), release(file, to));
    }

    /** Every key of an application, for watching it. */
    public static KeyRange ofApplication(String environment, String application) {
        return toRange(environment, application, "/");
    }

    /** The pointers of an application's files. */
    public static KeyRange pointers(String environment, String application) {
        return toRange(environment, application, ACTIVE);
    }

    /** Every key of every file. */
    public static KeyRange all() {
        return ALL;
    }

    /** Every key of an environment. */
    public static KeyRange ofEnvironment(String environment) {
        return prefix(ROOT + Names.require("environment", environment) + "/");
    }

    /** Parses the store key of a pointer or a release. */
    public static Address parse(Bytes key) {
        // The offsets after the first six slashes. A part that is missing starts after the end.
        int[] starts = new int[7];
        Arrays.fill(starts, key.size() + 1);
        int slashes = 0;
        for (int i = 0; i < key.size(); i++) if (key.at(i) == '/' && ++slashes <= 6) starts[slashes - 1] = i + 1;
        boolean pointer = slashes == 5 && hasText(key, starts[2] - 1, ACTIVE);
        boolean release = slashes == 6 && hasText(key, starts[2] - 1, RELEASE);
        if (!key.startsWith(ALL.start()) || !(pointer || release))
            throw new IllegalArgumentException("key: " + key + " (expected: a pointer or release of a file)");
        Coordinate file = new Coordinate(
                readPart(key, starts, 0),
                readPart(key, starts, 1),
                readPart(key, starts, 3),
                Names.fromSegment(readPart(key, starts, 4)));
        return new Address(file, pointer ? 0 : Long.parseLong(readPart(key, starts, 5)));
    }

    private static boolean hasText(Bytes key, int offset, String ascii) {
        if (offset + ascii.length() > key.size()) return false;
        for (int i = 0; i < ascii.length(); i++) if (key.at(offset + i) != ascii.charAt(i)) return false;
        return true;
    }

    private static String readPart(Bytes key, int[] starts, int index) {
        return new String(
                key.unsafeArray(), starts[index], starts[index + 1] - 1 - starts[index], StandardCharsets.UTF_8);
    }

    /**
     * A parsed store key.
     *
     * @param release the release number, or 0 for the pointer
     */
    public record Address(Coordinate file, long release) {
        public boolean isPointer() {
            return release == 0;
        }
    }

    private static KeyRange toRange(String environment, String application, String folder) {
        return KeyRange.prefix(SystemKeys.join(
                ROOT,
                Names.require("environment", environment),
                "/",
                Names.require("application", application),
                folder));
    }

    private static KeyRange prefix(String path) {
        return KeyRange.prefix(SystemKeys.of(path));
    }
}
