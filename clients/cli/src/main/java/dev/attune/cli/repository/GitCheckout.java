package dev.attune.cli.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.StatusCommand;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.api.errors.JGitInternalException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.TreeWalk;

/** Reads the Git work tree that a local folder is in. */
public final class GitCheckout {
    private GitCheckout() {}

    /** Returns the history of the checked-out commit, if the folder is exactly as that commit has it. */
    public static Optional<GitHistory> findHistory(Path folder) throws IOException {
        Path real = folder.toRealPath();
        Path root = real;
        while (root != null && !Files.exists(root.resolve(".git"))) root = root.getParent();
        if (root == null) return Optional.empty();
        return WorkTree.findHistory(root, root.relativize(real).toString().replace('\\', '/'));
    }

    /** A class of its own, so that a folder outside of a work tree does not load JGit and verify its signature. */
    private static final class WorkTree {
        static Optional<GitHistory> findHistory(Path root, String path) {
            try (Repository repository =
                    new FileRepositoryBuilder().setWorkTree(root.toFile()).build()) {
                ObjectId head = repository.resolve(Constants.HEAD);
                if (head == null) return Optional.empty();
                RevCommit commit = repository.parseCommit(head);
                StatusCommand status = Git.wrap(repository).status();
                if (!path.isEmpty()) {
                    try (TreeWalk tracked = TreeWalk.forPath(repository, path, commit.getTree())) {
                        if (tracked == null) return Optional.empty();
                    }
                    status.addPath(path);
                }
                if (!status.call().isClean()) return Optional.empty();
                return Optional.of(new GitHistory(
                        repository.getDirectory().toPath(),
                        GitBranch.Commit.of(commit),
                        path.isEmpty() ? "" : path + "/"));
            } catch (IOException | GitAPIException | JGitInternalException e) {
                // The files can be applied without a commit in their message.
                return Optional.empty();
            }
        }
    }
}
