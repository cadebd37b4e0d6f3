package dev.attune.services.write.warnings;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.edit.SecretCopies;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.AuthorPermissions;
import dev.attune.config.release.FileKeys;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.secrets.SecretKeyIndex;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Names what a write leaves of its secrets: copies in plaintext, and keys without a value. Thread-safe; blocks. */
record SecretWarnings(Secrets secrets) {
    private static final int FILES_MAX = 200;
    private static final int CONTENT_BYTES_MAX = 64 << 10;
    private static final int KEY_LENGTH_MAX = 200;

    void check(StoreView view, Plan plan) {
        Map<String, Set<String>> newFields = new HashMap<>();
        List<String> copies = new ArrayList<>();
        for (Plan.PlannedEdit each : plan.files()) {
            NextContent content = each.resolved().content();
            if (content == null || !SecretSyntax.mayHaveEncrypted(content.bytes())) continue;
            noteWithheld(each.resolved(), content);
            if (content.suppliedSecrets().isEmpty()) continue;
            Document next = content.parse();
            copies.addAll(describeCopies(each.snapshot(), next));
            newFields
                    .computeIfAbsent(content.file().application(), none -> new HashSet<>())
                    .addAll(SecretKeyIndex.listFields(next));
        }
        newFields.forEach((application, fields) -> copies.addAll(describeOtherFiles(view, plan, application, fields)));
        WriteChecks.summarize(copies).ifPresent(text -> RequestWarnings.add(WarningCode.SECRET_IN_PLAINTEXT, text));
    }

    /** Apply and promotion have named these keys in their plans. */
    private static void noteWithheld(ResolvedEdit edit, NextContent content) {
        if (edit.edit() instanceof FileEdit.PutEncrypted) return;
        List<String> names = Secrets.listUnset(content.file(), content.format(), content.bytes());
        if (!names.isEmpty()) RequestWarnings.addNote(SecretSyntax.describeWithheld(names));
    }

    /** Only the author's own plaintexts are searched for, so the result cannot confirm a guess. */
    private List<String> describeCopies(FileSnapshot file, Document next) {
        Set<String> stored = Set.copyOf(Secrets.tokens(TextFile.shown(file.readCurrentContent())));
        List<NamedValue> fresh = NamedValue.list(next).stream()
                .filter(each -> next.suppliedSecrets().contains(each.value()) && !stored.contains(each.value()))
                .map(each -> new NamedValue(each.key(), secrets.toComparable(file.file(), each.value(), any -> true)))
                .toList();
        return SecretCopies.find(Secrets.mask(next.text()), fresh).entrySet().stream()
                .map(each -> "Line " + each.getKey() + " of " + file.file() + " still has the value of "
                        + Excerpts.truncate(each.getValue(), KEY_LENGTH_MAX) + " in plaintext.")
                .toList();
    }

    /** Searches the files that the author may edit for the keys that become secret in their application. A stored value does not change by itself. */
    private static List<String> describeOtherFiles(StoreView view, Plan plan, String application, Set<String> fields) {
        FileSnapshot any = plan.files().get(0).snapshot();
        AuthorPermissions author = plan.batch().metadata().permissions();
        String environment = any.file().environment();
        SecretKeyIndex.read(view, environment, application).values().forEach(fields::removeAll);
        if (fields.isEmpty()) return List.of();
        Map<Coordinate, Supplier<List<NamedValue>>> files = new LinkedHashMap<>();
        for (Bytes key : view.firstKeys(FileKeys.pointers(environment, application), FILES_MAX)) {
            Coordinate file = FileKeys.parse(key).file();
            if (author != null && author.edits(file)) files.put(file, () -> listCurrentValues(any.readOther(file)));
        }
        for (Plan.PlannedEdit each : plan.files()) {
            NextContent content = each.resolved().content();
            if (each.snapshot().file().application().equals(application))
                files.put(each.snapshot().file(), () -> content == null ? List.of() : NamedValue.list(content.parse()));
        }
        List<String> found = new ArrayList<>();
        files.forEach((file, values) -> values.get().stream()
                .filter(each -> SecretSyntax.isLiteral(each.value()) && fields.contains(each.field()))
                .map(each -> Excerpts.truncate(each.key(), KEY_LENGTH_MAX))
                .distinct()
                .forEach(key -> found.add(file + " still has a value of " + key + " in plaintext.")));
        return found;
    }

    private static List<NamedValue> listCurrentValues(FileSnapshot file) {
        return file.findRelease(file.current())
                .filter(each -> each.release().text().size() <= CONTENT_BYTES_MAX)
                .map(each -> NamedValue.list(file.parse(each)))
                .orElse(List.of());
    }
}
