package dev.attune.services.write.plan;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.ParsedContents;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The content that an edit leads to, with its secrets encrypted. Only a batch of one keeps it parsed, because keys take much memory. */
public record NextContent(
        Coordinate file,
        Format format,
        Bytes bytes,
        Set<String> suppliedSecrets,
        @Nullable Document parsed) {
    static NextContent of(Coordinate file, Document content, boolean keepParsed) {
        return new NextContent(
                file, content.format(), content.bytes(), content.suppliedSecrets(), keepParsed ? content : null);
    }

    /** Returns false if the content certainly imports nothing. */
    boolean mayImport() {
        return (parsed == null || format == Format.BINARY ? TextFile.shown(bytes) : parsed.text()).contains("import");
    }

    /** Works like {@link #parse} for the result of an undo, which the view has usually parsed already. */
    Document parseRestored(FileSnapshot snapshot) {
        ContentParser.LIMITS.requireSize(bytes);
        Document known = snapshot.parse(format, bytes);
        return known.format() == format && known.isValidAsNew() ? known : parse();
    }

    /** Fails with {@code INVALID_ARGUMENT} or {@code TOO_LARGE}. */
    public Document parse() {
        if (parsed != null) return parsed;
        Document known = ParsedContents.find(file.file(), format, bytes);
        return (known != null ? known : ContentParser.LIMITS.read(file, format, bytes, NodeLimits.parsing()))
                .withSuppliedSecrets(suppliedSecrets);
    }
}
