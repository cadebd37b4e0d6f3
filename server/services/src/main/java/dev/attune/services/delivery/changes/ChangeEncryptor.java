package dev.attune.services.delivery.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.change.Change;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService.Text;
import dev.attune.services.files.imports.ImportAccess;
import dev.attune.services.files.secrets.CopiedSecrets;
import dev.attune.services.files.secrets.GrantedPermissions;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.edits.SecretOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encrypts the marked secrets of a change, one file at a time. Encryption enlarges the files, so it stops at the size limit. */
record ChangeEncryptor(KeyspaceClient reads, EditResolver resolver) {
    List<Text> encrypt(Principal caller, String environment, List<Text> given) {
        caller.require(List.of(Verb.EDIT), environment, "", "");
        List<Coordinate> files = given.stream()
                .map(Text::edit)
                .map(edit -> new Coordinate(environment, edit.application(), edit.cluster(), edit.file()))
                .toList();
        files.forEach(file -> caller.require(file, Verb.EDIT));
        long bytes = given.stream().mapToLong(each -> each.text().size()).sum();
        List<Text> encrypted = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            requireSize(given.size(), bytes);
            Text done = encrypt(caller, files.get(i), given.get(i), i == 0 ? ReadLevel.LINEARIZABLE : ReadLevel.STALE);
            long growth = (long) done.text().size() - given.get(i).text().size();
            bytes += growth;
            // The ciphertext is retained twice.
            RequestMemory.announce(2 * Math.max(0, growth));
            encrypted.add(done);
        }
        return encrypted;
    }

    private Text encrypt(Principal caller, Coordinate file, Text given, ReadLevel level) {
        Optional<KeyValue> found =
                reads.one(FileSettings.key(file.environment(), file.application(), file.file()), level);
        if (given.edit().delete()) return given;
        FileSettings stored =
                found.map(each -> FileSettings.decode(each.value())).orElse(FileSettings.NONE);
        SettingsEdit edited = given.edit().settings();
        Format format = (edited == null ? stored : edited.after()).formatOf(file.file());
        Document content = resolver.encryptSecrets(
                file,
                format,
                given.text(),
                new SecretOptions(given.plaintext(), caller.rights().allows(Verb.READ_SECRET, file)),
                level);
        Text encrypted = given.withContent(content);
        GrantedPermissions author = new GrantedPermissions(caller.rights());
        ImportAccess.requirePermitted(reads, author, file, content);
        CopiedSecrets.find(
                        author,
                        file,
                        stored,
                        content.withSuppliedSecrets(encrypted.suppliedSecrets()),
                        () -> Bytes.EMPTY)
                .ifPresent(copied -> copied.requirePermitted(reads));
        return encrypted;
    }

    static void requireSize(int files, long bytes) {
        if (files == 0 || files > Change.FILES_MAX || bytes > Change.BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "edits: " + files + " with " + bytes + " bytes (expected: 1.." + Change.FILES_MAX + " with <= "
                            + Change.BYTES_MAX + " bytes)");
    }
}
