package dev.attune.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Keeps the numbers in file names in ASCII digits, whatever the host's locale. */
public final class NumberedNames {
    private NumberedNames() {}

    /**
     * Renames the files with this prefix whose numbers are in other digits, as commit 0c429f6 wrote them on a host set to Persian,
     * Arabic or Bengali. Nothing is replaced.
     */
    public static void repair(Disk disk, Path directory, String prefix) throws IOException {
        List<String> names = disk.list(directory);
        boolean renamed = false;
        for (String name : names) {
            String plain = inPlainDigits(name);
            if (!name.startsWith(prefix) || names.contains(plain)) continue;
            disk.rename(directory.resolve(name), directory.resolve(plain));
            renamed = true;
        }
        if (renamed) disk.syncDirectory(directory);
    }

    private static String inPlainDigits(String name) {
        StringBuilder plain = new StringBuilder();
        name.codePoints()
                .forEach(each ->
                        plain.appendCodePoint(Character.isDigit(each) ? '0' + Character.digit(each, 10) : each));
        return plain.toString();
    }
}
