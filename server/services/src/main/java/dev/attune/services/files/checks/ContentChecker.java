package dev.attune.services.files.checks;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.format.Dotenv;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.YamlTags;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.text.TextFile;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.catalog.CatalogReader;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.secrets.UnusableSecrets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Runs every check of a new content, apart from those of the gate. Thread-safe; blocks. */
public final class ContentChecker {
    private final Secrets secrets;
    private final CatalogReader catalog;
    private final Schemas schemas = new Schemas();
    private final PolicyCheck policyCheck;
    private final InstanceReader instances;

    public ContentChecker(
            KeyspaceClient store, Secrets secrets, PolicyTexts texts, PolicyFiles policies, InstanceReader instances) {
        this.secrets = secrets;
        this.instances = instances;
        this.catalog = new CatalogReader(store);
        this.policyCheck = new PolicyCheck(store, texts, policies, instances, schemas);
    }

    /** Returns the values of the content's references, and the conditions under which the checks hold. */
    public TxnAttachments check(FileSnapshot snapshot, Document content, PendingFiles pending) {
        Coordinate file = snapshot.file();
        catalog.requireKnownNames(snapshot);
        Optional<YamlTags.InvalidTag> tag = YamlTags.findInvalid(content);
        if (tag.isPresent()) throw tag.get().toFailure();
        ServedFormat.requireDeclared(snapshot, content);
        ServedFormat.requireUnambiguous(file, content);
        UnusableSecrets unusable = UnusableSecrets.find(secrets, file, content);
        if (!unusable.isEmpty()) unusable.requireAllIn(snapshot.readCurrentContent());
        FlagFileCheck.check(snapshot, content);
        Optional<AttuneException> broken = TemplateRenderer.findSyntaxError(file.file(), content.bytes());
        if (broken.isPresent()) throw broken.get();
        if (Dotenv.isDotenv(file.file()) && !isReencrypted(snapshot, content))
            Dotenv.check(secrets.decryptSupplied(file, content));
        List<Compare> schema = schemas.check(
                snapshot,
                snapshot.settings().schema().isEmpty() ? content : secrets.decryptSupplied(file, content),
                pending);
        TxnAttachments bound = ReferenceBinder.bind(snapshot, content, pending)
                .withCompares(snapshot.unchanged())
                .withCompares(schema);
        if (PolicyTexts.isMisnamed(file, content.text()))
            RequestWarnings.add(
                    WarningCode.MATCHES_NOTHING,
                    "The policy in " + file + " has no effect, because the file name does not end in .policy.");
        if (!PolicyTexts.isPolicy(file)) return bound;
        policyCheck.check(snapshot, content.text(), pending);
        return bound.with(PolicyTexts.planIndexEntry(file));
    }

    /** A file from before a check existed must not block the rotation of encryption keys. */
    private static boolean isReencrypted(FileSnapshot snapshot, Document content) {
        UnaryOperator<String> hide =
                text -> SecretSyntax.ENCRYPTED.matcher(text).replaceAll("");
        return content.suppliedSecrets().isEmpty()
                && hide.apply(TextFile.shown(content.bytes()))
                        .equals(hide.apply(TextFile.shown(snapshot.readCurrentContent())));
    }

    /** Where writes are checked, fails if a connected instance rejects the release that a canary rule serves to it. */
    public void requireCanaryAccepted(FileSnapshot snapshot, long release) {
        if (snapshot.environment().delivery().strategyOrDefault() != WriteStrategy.CHECKED) return;
        Coordinate file = snapshot.file();
        for (InstanceRecord each : instances
                .list(file.environment(), file.application(), ReadLevel.STALE)
                .value()) {
            InstanceRecord.State state = each.states().get(file.file());
            if (state == null || state.applied() || state.release() != release) continue;
            if (Lookup.order(each.spec().cluster(), each.spec().dataCentre()).contains(file.cluster()))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was published: "
                                + RolloutReasons.describeObjection(
                                        file.application() + "/" + each.spec().id(), true, state.reason())
                                + ". To publish it anyway, use --force.");
        }
    }

    public Schemas schemas() {
        return schemas;
    }

    /** Starts the check of the schemas that span imports, in the view and environment of this snapshot. */
    public ImportSchemaChecker checkImports(FileSnapshot any) {
        return new ImportSchemaChecker(any, schemas, secrets);
    }

    /** Fails if this node lacks a key that a stored release needs. A key that the current release needs as well does not prevent a rollback. */
    public void requireEncryptionKeys(FileSnapshot snapshot, StoredRelease stored) {
        Set<String> needed = new TreeSet<>(stored.findEncryptionKeyIds());
        if (!needed.isEmpty() && snapshot.current() > 0)
            needed.removeAll(snapshot.readRelease(snapshot.current()).findEncryptionKeyIds());
        needed.forEach(secrets::requireKey);
    }
}
