package dev.attune.workflows.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.files.catalog.CatalogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fixes the stored form of managed files and catalog entries. */
final class StoredRecordsTest {
    private static KeyValue stored(String json) {
        return new KeyValue(Bytes.EMPTY, Bytes.utf8(json), 1, 1, 1, 0);
    }

    @Test
    void managedFile_isReadAsStored() {
        assertThat(ManagedFile.key(new Coordinate("prod", "web", "default", "conf.d/a.conf")))
                .isEqualTo(SystemKeys.of("apply/file/prod/web/default/conf.d/a.conf"));
        assertThat(ManagedFile.decode(
                        stored("{\"source\":\"git\",\"origin\":\"a\",\"author\":\"ci\",\"secrets\":[\"ab\"]}")))
                .isEqualTo(new ManagedFile("git", "a", "ci", List.of("ab"), null, null, null, false));
    }

    @Test
    void catalogEntry_isReadAsStored() {
        assertThat(CatalogEntry.key("prod", "")).isEqualTo(SystemKeys.of("catalog/env/prod"));
        assertThat(CatalogEntry.key("prod", "web")).isEqualTo(SystemKeys.of("catalog/app/prod/web"));
        assertThat(CatalogEntry.decode(
                        stored("{\"description\":\"d\",\"owner\":\"o\",\"strict\":true,\"deleted\":false}")))
                .isEqualTo(new CatalogEntry("d", "o", true, false));
    }
}
