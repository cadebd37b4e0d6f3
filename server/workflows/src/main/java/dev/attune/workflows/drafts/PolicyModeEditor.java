package dev.attune.workflows.drafts;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.LiteralType;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Sets the mode of a tuning policy. Each policy is one YAML document, and the other documents stay as they are. */
final class PolicyModeEditor {
    private static final Pattern DOCUMENT_START = Pattern.compile("(?<=[\\r\\n])(?=---\\s)");
    private static final int DOCUMENTS_MAX = 1_000;

    private PolicyModeEditor() {}

    /** Returns the new content. Fails with {@code INVALID_ARGUMENT}. The release validates the mode. */
    static String setMode(String content, String policy, String mode) {
        String[] documents = DOCUMENT_START.split(content, DOCUMENTS_MAX);
        for (int i = 0; i < Math.min(documents.length, DOCUMENTS_MAX - 1); i++) {
            Document document =
                    Document.read("policy.yaml", Format.YAML, Bytes.utf8(documents[i]), NodeLimits.parsing());
            Map<String, String> keys = Objects.requireNonNullElse(document.keys(), Map.of());
            if (!"TuningPolicy".equals(keys.get("kind")) || !policy.equals(keys.get("metadata.name"))) continue;
            KeyEdit edit = new KeyEdit("spec.mode", mode, LiteralType.STRING, null);
            documents[i] =
                    SecretMarks.applyKeepingSecret(document, edit).bytes().toUtf8();
            return String.join("", documents);
        }
        throw FileRequests.invalid("The file has no tuning policy of this name.");
    }
}
