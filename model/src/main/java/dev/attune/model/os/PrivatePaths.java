package dev.attune.model.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Creates empty files and directories that only their owner can access. They get a POSIX mode, or else an ACL. On a file system with
 * neither, such as FAT, they are not protected.
 */
public final class PrivatePaths {
    private static final String FILE_MODE = "rw-------";
    private static final String DIRECTORY_MODE = "rwx------";

    private PrivatePaths() {}

    /** Creates a file. Fails if it exists. */
    public static Path createFile(Path file) throws IOException {
        return restrict(Files.createFile(file, toAttributes(file, FILE_MODE)));
    }

    /** Creates a file with an unused name in the directory. */
    public static Path createTempFile(Path directory, String prefix, String suffix) throws IOException {
        return restrict(Files.createTempFile(directory, prefix, suffix, toAttributes(directory, FILE_MODE)));
    }

    /** Creates a directory and its missing parents. An existing directory keeps its permissions. */
    public static Path createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) return directory;
        return restrict(Files.createDirectories(directory, toAttributes(directory, DIRECTORY_MODE)));
    }

    /** Creates a directory with an unused name in the parent. */
    public static Path createTempDirectory(Path parent, String prefix) throws IOException {
        return restrict(Files.createTempDirectory(parent, prefix, toAttributes(parent, DIRECTORY_MODE)));
    }

    /** Returns whether the file's POSIX mode lets all users read or write it. ACLs are not checked. */
    public static boolean isOpenToAll(Path file) throws IOException {
        if (!isPosix(file)) return false;
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        return mode.contains(PosixFilePermission.OTHERS_READ) || mode.contains(PosixFilePermission.OTHERS_WRITE);
    }

    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] toAttributes(Path path, String mode) {
        return isPosix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    /** Replaces the ACL that a new path has inherited. If that fails, the path is deleted, so that a retry does not take it for private. */
    private static Path restrict(Path created) throws IOException {
        if (isPosix(created)) return created;
        AclFileAttributeView view = Files.getFileAttributeView(created, AclFileAttributeView.class);
        try {
            if (view != null && Files.getFileStore(created).supportsFileAttributeView(AclFileAttributeView.class))
                view.setAcl(listOwners(created).stream()
                        .map(owner -> allowAll(owner, created))
                        .toList());
            return created;
        } catch (IOException e) {
            Files.deleteIfExists(created);
            throw new IOException(created + " cannot be made private: " + e.getMessage(), e);
        }
    }

    /** The files of an elevated process belong to the Administrators group. Its user needs them in a normal terminal too. */
    private static List<UserPrincipal> listOwners(Path path) throws IOException {
        List<UserPrincipal> owners = new ArrayList<>(List.of(Files.getOwner(path)));
        if (!(owners.get(0) instanceof GroupPrincipal)) return owners;
        try {
            owners.add(path.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(System.getProperty("user.name")));
            return owners;
        } catch (UserPrincipalNotFoundException e) {
            return owners;
        }
    }

    /** Windows does not check a directory's ACL on the way to a file in it, so the files must inherit the entry. */
    private static AclEntry allowAll(UserPrincipal owner, Path path) {
        AclEntry.Builder entry = AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(owner)
                .setPermissions(AclEntryPermission.values());
        if (Files.isDirectory(path)) entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
        return entry.build();
    }
}
