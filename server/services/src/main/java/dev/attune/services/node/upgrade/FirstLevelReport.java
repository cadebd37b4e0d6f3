package dev.attune.services.node.upgrade;

import dev.attune.access.FilePermissions;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.DataFiles;
import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.secrets.Secrets;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Names the files and tokens of level 0 whose readers get something else now. Each remedy is an option or a decision, and not data. */
public record FirstLevelReport(FileService files, TokenService tokens) implements MigrationStep {
    private static final int NAMES_MAX = 20;
    private static final Principal READER = new Principal(Migration.AUTHOR, Optional.of(Role.ADMIN), "");

    private enum Effect {
        SPLITS(
                "The percentage splits in these files assign users as flagd does, so some users get another variant",
                "To keep their variants, add bucketing=legacy to --facade openfeature on each node."),
        BOOLEANS(
                "Clients of Spring Cloud Config get true and false for on, off, yes and no in these files",
                "To keep the words, add booleans=verbatim to --facade spring-config on each node."),
        VARIABLES(
                "attune exec creates no variables from these data files",
                "If a program needs their variables, name the file with --file."),
        PLAINTEXT(
                "These files have a {secret} that was stored in plaintext",
                "Change each password, release the file again, and remove its old releases with attune file purge."),
        MASKS(
                "The compatibility APIs and attune exec fail for these tokens, instead of masking a secret that they may not read",
                "Grant them read-secret with attune token update, or move the secrets to files that they do not read.");

        private final String what;
        private final String next;

        Effect(String what, String next) {
            this.what = what;
            this.next = next;
        }
    }

    @Override
    public void run(Migration migration) {
        if (migration.level() > 0) return;
        Map<String, FilePermissions> permissions = tokens.listPermissions(READER);
        Map<Effect, Set<String>> found = new EnumMap<>(Effect.class);
        for (Coordinate file : listFiles()) {
            Document content = read(file).orElse(null);
            if (content == null) continue;
            for (Effect each : Effect.values()) {
                Set<String> names = found.computeIfAbsent(each, first -> new TreeSet<>());
                if (affects(each, content)) names.add(file.toString());
                if (each == Effect.MASKS)
                    permissions.forEach((token, granted) -> {
                        if (granted.allows(Verb.READ, file) && Secrets.isMasked(file, content.text(), granted))
                            names.add(token);
                    });
            }
        }
        found.forEach((effect, names) -> {
            if (!names.isEmpty()) migration.report(describe(effect, names));
        });
    }

    private List<Coordinate> listFiles() {
        return files.environments(READER, ReadLevel.STALE).names().stream()
                .flatMap(environment -> files.applications(READER, environment, ReadLevel.STALE).names().stream()
                        .flatMap(application ->
                                files.list(READER, environment, application, ReadLevel.STALE).files().stream()))
                .map(FileListing.Entry::file)
                .toList();
    }

    /** Returns nothing for a file that is deleted, has only canary releases, or is served without keys. */
    private Optional<Document> read(Coordinate file) {
        try {
            FileView view = files.read(READER, file, ReadLevel.STALE);
            return Optional.of(
                    Document.stored(file.file(), view.format(), view.release().text(), NodeLimits.parsing()));
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
            return Optional.empty();
        }
    }

    private static boolean affects(Effect effect, Document content) {
        Map<String, String> keys = content.keys();
        return switch (effect) {
            case SPLITS ->
                content.file().equals(FlagFileValidator.FILE) && content.text().contains("\"fractional\"");
            case BOOLEANS -> !content.normalizeBooleans().equals(content.documents());
            case VARIABLES -> keys != null && DataFiles.isDataFile(content.file(), content.bytes(), keys);
            case PLAINTEXT -> FreeText.hasSecret(content.text());
            case MASKS -> false;
        };
    }

    private static UpgradeNote describe(Effect effect, Set<String> names) {
        String listed = String.join(", ", names.stream().limit(NAMES_MAX).toList());
        String more = names.size() > NAMES_MAX ? ", and " + (names.size() - NAMES_MAX) + " more" : "";
        return new UpgradeNote(
                ProblemScope.ADMINISTRATORS,
                effect.name().toLowerCase(Locale.ROOT),
                effect.what + ": " + listed + more + ".",
                effect.next);
    }
}
