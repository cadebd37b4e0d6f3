package dev.attune.services.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.release.LayerFacts;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LiveDocumentsTest {
    private static final Coordinate FILE = new Coordinate("prod", "live", "default", "limits");

    @Test
    void documentInUse_servesOnlyAReleaseWithItsContentAndFormat() {
        Document planned = Document.read(FILE.file(), Format.YAML, Bytes.utf8("a: '1'"));

        assertThat(parseAfter(planned, Format.YAML, "a: '1'").keys()).isSameAs(planned.keys());
        assertThat(parseAfter(planned, Format.YAML, "a: '2'").keys()).containsEntry("a", "2");
        assertThat(parseAfter(planned, Format.PROPERTIES, "a: '1'").keys()).containsEntry("a", "'1'");
    }

    private static Document parseAfter(Document planned, Format format, String content) {
        LiveDocuments.offer(FILE, planned);
        Bytes text = Bytes.utf8(content);
        Release release =
                new Release(1, ReleaseKind.ROLLBACK, "ada", "", 1, 1, 0, Digests.sha256(text), Digests.md5(text), text);
        return LiveDocuments.parse(
                FILE,
                new StoredRelease(release, Map.of(), false, false, format, false, LayerFacts.NONE, null),
                ParseLimits.DEFAULT);
    }
}
