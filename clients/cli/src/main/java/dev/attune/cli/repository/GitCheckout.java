package dev.attune.cli.repository;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.StatusCommand;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.TreeWalk;

/**
 * What Git knows about the files of a source.
 *
 * @param history empty if the files come from no known commit
 * @param warning why there is no history, although the files seem to come from Git
 */
public record GitCheckout(Optional<GitHistory> history, Optional<CodedWarning> warning) {
    /** The files do not come from Git. */
    public static final GitCheckout NONE = new GitCheckout(Optional.empty(), Optional.empty());

    public static GitCheckout of(GitHistory history) {
        return new GitCheckout(Optional.of(history), Optional.empty());
    }

    /** Returns a checkout whose commit cannot be used, for a cause that is given as a sentence. */
    public static GitCheckout withoutCommit(WarningCode code, String cause) {
        return new GitCheckout(
                Optional.empty(),
                Optional.of(code.with(
                        cause + " An older job can undo later commits, and authors can approve their own change.")));
    }

    /** Reads the work tree that a local folder is in. */
    public static GitCheckout read(Path folder) throws IOException {
        Path real = folder.toRealPath();
        return findRoot(real)
                .map(root ->
                        WorkTree.read(root, root.relativize(real).toString().replace('\\', '/')))
                .orElse(NONE);
    }

    /** Returns the top folder of the work tree that a folder is in. */
    public static Optional<Path> findRoot(Path folder) {
        Path root = folder.toAbsolutePath();
        while (root != null && !Files.exists(root.resolve(".git"))) root = root.getParent();
        return Optional.ofNullable(root);
    }

    /** A class of its own, so that a folder outside of a work tree does not load JGit and verify its signature. */
    private static final class WorkTree {
        static GitCheckout read(Path root, String path) {
            try (Repository repository =
                    new FileRepositoryBuilder().setWorkTree(root.toFile()).build()) {
                if ("sha256".equals(repository.getConfig().getString("extensions", null, "objectformat")))
                    return unreadable(root, "SHA-256 is not supported");
                ObjectId head = repository.resolve(Constants.HEAD);
                if (head == null) return unreadable(root, "HEAD names no commit");
                RevCommit commit = repository.parseCommit(head);
                boolean tracked = isTracked(repository, commit, path);
                // The templates of an output folder may be anywhere in the repository.
                return of(new GitHistory(
                        repository.getDirectory().toPath(),
                        GitBranch.Commit.of(commit),
                        path.isEmpty() || !tracked ? "" : path + "/",
                        !tracked || !isKnownToBeClean(repository, path)));
            } catch (IOException | RuntimeException e) {
                return unreadable(root, String.valueOf(e.getMessage()));
            }
        }

        private static GitCheckout unreadable(Path root, String cause) {
            return withoutCommit(
                    WarningCode.GIT_UNREADABLE, "The Git repository " + root + " cannot be read (" + cause + ").");
        }

        private static boolean isTracked(Repository repository, RevCommit commit, String path) throws IOException {
            if (path.isEmpty()) return true;
            try (TreeWalk found = TreeWalk.forPath(repository, path, commit.getTree())) {
                return found != null;
            }
        }

        private static boolean isKnownToBeClean(Repository repository, String path) {
            StatusCommand status = Git.wrap(repository).status();
            if (!path.isEmpty()) status.addPath(path);
            try {
                return status.call().isClean();
            } catch (GitAPIException | RuntimeException e) {
                // JGit cannot read a sparse index, for example.
                return false;
            }
        }
    }
}
