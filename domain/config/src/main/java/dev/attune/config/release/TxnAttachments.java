package dev.attune.config.release;

import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * The additional parts of a transaction on a file.
 *
 * @param bindings the resolved references of the content
 * @param fixed whether the bindings come from a release in the first format, which a rollback restores unchanged
 * @param compares the conditions, for example that the sources of the bindings are still current
 * @param operations the writes that are committed with the file, such as the audit record
 * @param forcesRelease whether the current release has the same bytes, but another format or other declared values
 */
public record TxnAttachments(
        ReferenceResolver.Bindings bindings,
        boolean fixed,
        List<Compare> compares,
        List<Operation> operations,
        boolean forcesRelease) {
    /** No attachments. */
    public static final TxnAttachments NOTHING =
            new TxnAttachments(ReferenceResolver.Bindings.NONE, List.of(), List.of());

    /** Creates the attachments for new content. */
    public TxnAttachments(ReferenceResolver.Bindings bindings, List<Compare> compares, List<Operation> operations) {
        this(bindings, false, compares, operations, false);
    }

    /** Creates the attachments for a transaction that writes no content. */
    public TxnAttachments(List<Compare> compares, List<Operation> operations) {
        this(ReferenceResolver.Bindings.NONE, compares, operations);
    }

    public TxnAttachments {
        compares = List.copyOf(compares);
        operations = List.copyOf(operations);
    }

    /** Returns a copy with one more operation. */
    public TxnAttachments with(Operation operation) {
        return withAll(List.of(operation));
    }

    /** Returns a copy with further operations. */
    public TxnAttachments withAll(List<Operation> further) {
        List<Operation> more = new ArrayList<>(operations);
        more.addAll(further);
        return new TxnAttachments(bindings, fixed, compares, more, forcesRelease);
    }

    /** Returns a copy with further conditions. */
    public TxnAttachments withCompares(List<Compare> further) {
        if (further.isEmpty()) return this;
        List<Compare> more = new ArrayList<>(compares);
        more.addAll(further);
        return new TxnAttachments(bindings, fixed, more, operations, forcesRelease);
    }

    /** Returns a copy that makes a release although the bytes are unchanged. */
    public TxnAttachments withForcedRelease() {
        return new TxnAttachments(bindings, fixed, compares, operations, true);
    }
}
