package dev.attune.model.config;

/** Validates the parts of a {@link Coordinate}. Only the name of a file may have folders. */
public final class Names {
    /** The maximum length of a name, in ASCII characters. */
    public static final int LENGTH_MAX = 128;

    private Names() {}

    /**
     * Returns {@code name} if it is valid, and throws otherwise. A valid name has 1 to {@value #LENGTH_MAX} characters
     * of {@code [A-Za-z0-9._:-]}, is not {@code .} and does not contain {@code ..}.
     *
     * @param what the name of the part, for the error message
     */
    public static String require(String what, String name) {
        if (name.isEmpty() || name.length() > LENGTH_MAX)
            throw new IllegalArgumentException(
                    what + ": " + name.length() + " characters (expected: 1.." + LENGTH_MAX + ")");
        for (int i = 0; i < name.length(); i++) {
            if (!isAllowed(name.charAt(i)))
                throw new IllegalArgumentException(
                        what + ": character " + (i + 1) + " is not allowed (expected: letters, digits and . _ : -)");
        }
        if (name.equals(".") || name.contains(".."))
            throw new IllegalArgumentException(what + ": dots only or '..' (expected: a plain name)");
        return name;
    }

    /**
     * Returns {@code name} if it is a valid file name, and throws otherwise. A file name consists of valid names with
     * slashes between them, so resolving it against a directory never leads outside that directory.
     *
     * @param what the name of the part, for the error message
     */
    public static String requireFile(String what, String name) {
        if (!hasFolder(name)) return require(what, name);
        require(what, name.replace('/', '_'));
        String[] segments = name.split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String segment = segments[i];
            if (segment.isEmpty() || segment.equals("."))
                throw new IllegalArgumentException(
                        what + ": an empty or dot segment (expected: as in conf.d/site.conf)");
            // A colon names a drive on Windows. Git and the agent keep their state in the other two folders.
            boolean reserved =
                    segment.contains(":") || segment.equalsIgnoreCase(".git") || segment.equalsIgnoreCase(".attune");
            if (reserved && i < segments.length - 1)
                throw new IllegalArgumentException(
                        what + ": folder " + segment + " (expected: no colon, and neither .git nor .attune)");
        }
        return name;
    }

    /** Returns whether a file name has a folder. */
    public static boolean hasFolder(String file) {
        return file.indexOf('/') >= 0;
    }

    /** Returns a file name as one segment of a URL path or store key, with a tilde for each slash. */
    public static String toSegment(String file) {
        return file.replace('/', '~');
    }

    /** Reverses {@link #toSegment}. */
    public static String fromSegment(String segment) {
        return segment.replace('~', '/');
    }

    private static boolean isAllowed(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == ':'
                || c == '-';
    }
}
