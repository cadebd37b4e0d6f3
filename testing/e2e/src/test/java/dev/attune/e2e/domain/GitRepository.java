package dev.attune.e2e.domain;

import dev.attune.harness.process.ProcessLauncher;
import java.nio.file.Files;
import java.nio.file.Path;

/** A work tree that the real {@code git} edits. */
record GitRepository(Path path) {
    static GitRepository create(Path path) throws Exception {
        var repository = new GitRepository(Files.createDirectories(path));
        repository.run("founder", "init", "-b", "main");
        return repository;
    }

    /** Runs a command as a person who has a private address at GitHub. */
    void run(String account, String... arguments) throws Exception {
        ProcessLauncher.of(
                        "git",
                        "-c",
                        "user.name=Dr. " + account,
                        "-c",
                        "user.email=12+" + account + "@users.noreply.github.com")
                .arguments(arguments)
                .cleanEnvironment()
                .in(path)
                .runOrFail();
    }

    void commit(String account, String file, String content) throws Exception {
        Files.createDirectories(path.resolve(file).getParent());
        Files.writeString(path.resolve(file), content);
        run(account, "add", ".");
        run(account, "commit", "-m", "Edit " + file);
    }

    /** Starts the branch {@code topic}. */
    void branch() throws Exception {
        run("founder", "checkout", "-B", "topic");
    }

    /** Merges that branch with a merge commit. */
    void merge(String account) throws Exception {
        run(account, "checkout", "main");
        run(account, "merge", "--no-ff", "topic", "-m", "Merge the topic");
    }

    /** @param depth 0 for the whole history */
    void cloneTo(Path target, int depth) throws Exception {
        run(
                "founder",
                "clone",
                depth == 0 ? "--single-branch" : "--depth=" + depth,
                path.toUri().toString(),
                target.toString());
    }
}
