package dev.attune.cli.agent;

import dev.attune.cli.agent.FileOwnership.Owner;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the mode and owner of a file: as the options say, else as the existing file has them. */
public final class OwnershipRules {
    private static final Set<PosixFilePermission> NEW_FILE = PosixFilePermissions.fromString("rw-r-----");
    private static final Set<PosixFilePermission> NEW_PUBLIC_FILE = PosixFilePermissions.fromString("rw-r--r--");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");

    private final FileRules<Set<PosixFilePermission>> modes;
    private final FileRules<Owner> owners;

    /** Parses the options. {@code mode} and {@code owner} are null if they were not given. */
    public OwnershipRules(
            @Nullable String mode,
            Map<String, String> fileModes,
            @Nullable String owner,
            Map<String, String> fileOwners) {
        modes = new FileRules<>("mode", mode, fileModes, OwnershipRules::parseMode);
        owners = new FileRules<>("owner", owner, fileOwners, OwnershipRules::parseOwner);
    }

    /** @param usual the mode and owner of the existing file, or {@link #findDefault} */
    FileOwnership choose(String name, boolean secret, FileOwnership usual) {
        Set<PosixFilePermission> mode = new HashSet<>(usual.mode());
        if (secret) mode.removeAll(OTHERS);
        return new FileOwnership(
                modes.find(name).orElse(mode), owners.find(name).orElse(Owner.UNCHANGED), usual.inherited());
    }

    /**
     * Returns the mode and owner with which the program can most likely read a new file: the owner of its folder, and
     * access for other users if most of the nearest files allow that.
     */
    static FileOwnership findDefault(Path directory, String name, boolean secret) throws IOException {
        List<Path> folders = new ArrayList<>(List.of(directory));
        for (String each : DiskOperations.listFolders(name))
            if (DiskOperations.isFolder(directory.resolve(each))) folders.add(0, directory.resolve(each));
        PosixFileAttributes folder = Files.readAttributes(folders.get(0), PosixFileAttributes.class);
        return new FileOwnership(
                hasMostlyPublicFiles(folders) ? NEW_PUBLIC_FILE : NEW_FILE,
                Owner.UNCHANGED,
                new Owner(folder.owner(), secret ? null : folder.group()));
    }

    /** Looks at the first folder that has files. */
    private static boolean hasMostlyPublicFiles(List<Path> folders) throws IOException {
        for (Path folder : folders) {
            List<Path> files = DiskOperations.list(folder).stream()
                    .map(folder::resolve)
                    .filter(Files::isRegularFile)
                    .toList();
            int open = 0;
            for (Path file : files) if (isPublic(Files.getPosixFilePermissions(file))) open++;
            if (!files.isEmpty()) return 2 * open > files.size();
        }
        return false;
    }

    /** Returns what the operator should know about the mode of a file with a secret. */
    Optional<String> findSecretWarning(String name) {
        if (modes.findSpecific(name).isPresent()) return Optional.empty();
        Optional<Set<PosixFilePermission>> general = modes.find(name);
        if (general.isPresent() && isPublic(general.get()))
            return Optional.of("warning: " + name + " has a secret, and --mode lets every user read it. Add"
                    + " --file-mode " + name + "=0640");
        return Optional.empty();
    }

    /** Returns which option is missing, if a secret closes a file to other users and the program may be one of them. */
    Optional<String> findLockout(String name, FileOwnership usual) {
        if (!isPublic(usual.mode())
                || modes.find(name).isPresent()
                || owners.find(name).isPresent()) return Optional.empty();
        return Optional.of(name + " has a secret, so only its owner and group may read it, which can lock the program"
                + " out. Start the agent with --file-owner '" + name
                + "=:GROUP' and the program's group, or with --preset");
    }

    private static boolean isPublic(Set<PosixFilePermission> mode) {
        return mode.contains(PosixFilePermission.OTHERS_READ);
    }

    private static Set<PosixFilePermission> parseMode(String option, String mode) {
        if (!mode.matches("0?[4-7][0-7]{2}"))
            throw new IllegalArgumentException(
                    option + ": " + mode + " (expected: octal and readable by the owner, as in 0640)");
        int bits = Integer.parseInt(mode, 8);
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < 9; i++) letters.append((bits & (0400 >> i)) == 0 ? '-' : "rwx".charAt(i % 3));
        return PosixFilePermissions.fromString(letters.toString());
    }

    private static Owner parseOwner(String option, String owner) {
        String[] names = owner.split(":", 2);
        UserPrincipalLookupService lookup = FileSystems.getDefault().getUserPrincipalLookupService();
        try {
            return new Owner(
                    names[0].isEmpty() ? null : lookup.lookupPrincipalByName(names[0]),
                    names.length < 2 || names[1].isEmpty() ? null : lookup.lookupPrincipalByGroupName(names[1]));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    option + ": " + owner + " (expected: USER, USER:GROUP or :GROUP that exist on this host)", e);
        }
    }
}
