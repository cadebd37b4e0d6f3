package dev.attune.model.session;

import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.rollout.Directive;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The proposals of checked writes that an update may refer to, instead of repeating their files. Both ends of a subscription pass the
 * same directives to their instance of this class, so the client has every proposal that the node finds. Not thread-safe.
 *
 * @param <T> a proposal
 */
public final class RecentProposals<T> {

    // This limit is part of the protocol. It matters only if the last directive of many writes is missing.
    private static final int PROPOSALS_MAX = 64;

    private final Map<Long, T> byWrite = new LinkedHashMap<>();

    /** Records a directive, with the proposal that it carries, if any. */
    public void record(Directive directive, @Nullable T proposal) {
        byWrite.remove(directive.rollout());
        if (proposal == null
                || directive.kind() != Directive.Kind.PREPARE
                || directive.rollout() < Directive.FIRST_WRITE) return;
        if (byWrite.size() == PROPOSALS_MAX)
            byWrite.remove(byWrite.keySet().iterator().next());
        byWrite.put(directive.rollout(), proposal);
    }

    public Optional<T> find(long write) {
        return Optional.ofNullable(byWrite.get(write));
    }

    /** Encodes the revisions of an update, which are all that distinguishes it from its proposal. */
    public static byte[] encodeRevisions(ConfigUpdate update) {
        Encoder out = new Encoder(16).varint(update.revision());
        update.files().forEach(file -> out.varint(file.revision()));
        return out.toArray();
    }

    /** Returns the update that consists of a proposal and the result of {@link #encodeRevisions}. */
    public static ConfigUpdate restore(ConfigUpdate proposal, Decoder revisions) {
        long revision = revisions.varint();
        List<FileContent> files = new ArrayList<>();
        for (FileContent each : proposal.files())
            files.add(new FileContent(
                    each.file(),
                    each.cluster(),
                    each.release(),
                    revisions.varint(),
                    each.sha256(),
                    each.text(),
                    each.keys(),
                    each.layers()));
        revisions.expectEnd();
        return new ConfigUpdate(revision, false, files, proposal.removed());
    }
}
