package dev.attune.centre.search;

import dev.attune.access.Principal;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.centre.files.FileJson;
import dev.attune.centre.files.FileListing;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.FileWalker;
import dev.attune.centre.files.SettingsService;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.secrets.Secrets;
import dev.attune.config.format.Documents;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds keys and values in the current files that the caller may see. Secrets are masked for every caller. */
public final class FileSearch {
    private static final int FILES_MAX = 5_000;
    private static final int HITS_MAX = 200;
    private static final int VALUE_CHARS_MAX = 2 << 20;

    private final FileService files;
    private final SettingsService settings;

    public FileSearch(FileService files, SettingsService settings) {
        this.files = files;
        this.settings = settings;
    }

    /**
     * What to find and where.
     *
     * @param text in keys, values and names, whatever its case
     */
    public record Wish(
            String text,
            Optional<String> environment,
            Optional<String> application,
            Optional<String> tag,
            Optional<String> owner) {}

    public CompletableFuture<SearchResponse> run(Principal caller, Wish wish) {
        Running search = new Running(caller, wish);
        return new FileWalker(files, caller)
                .run(wish.environment, wish.application, search::visit)
                .thenApply(all -> new SearchResponse(search.hits, !all));
    }

    /** One search under way; one step at a time touches it. */
    private final class Running {
        private final Principal caller;
        private final Wish wish;
        private final String wanted;
        private final List<SearchResponse.Hit> hits = new ArrayList<>();
        private final Map<String, Map<String, FileSettings>> known = new LinkedHashMap<>();
        private int seen;
        private long valueChars;

        Running(Principal caller, Wish wish) {
            this.caller = caller;
            this.wish = wish;
            this.wanted = wish.text.toLowerCase(Locale.ROOT);
        }

        CompletableFuture<Boolean> visit(FileListing.Entry entry) {
            if (isFull() || ++seen > FILES_MAX) return CompletableFuture.completedFuture(false);
            Coordinate file = entry.file();
            return said(file).thenCompose(settings -> {
                boolean fits = wish.tag.map(settings.tags()::contains).orElse(true)
                        && wish.owner.map(settings.owner()::equals).orElse(true);
                if (!fits) return CompletableFuture.completedFuture(true);
                return files.read(caller, file, ReadLevel.STALE).thenApply(view -> {
                    look(file, view.release().text(), settings);
                    return !isFull();
                });
            });
        }

        private CompletableFuture<FileSettings> said(Coordinate file) {
            String place = file.environment() + "/" + file.application();
            Map<String, FileSettings> here = known.get(place);
            if (here != null)
                return CompletableFuture.completedFuture(here.getOrDefault(file.file(), FileSettings.NONE));
            return settings.files(caller, file.environment(), file.application(), ReadLevel.STALE)
                    .thenApply(found -> {
                        known.put(place, found);
                        return found.getOrDefault(file.file(), FileSettings.NONE);
                    });
        }

        private void look(Coordinate file, Bytes text, FileSettings said) {
            if (wanted.isEmpty() || contains(file.file())) hit(file, said, "", "");
            try {
                Map<String, String> keys = Documents.keys(file.file(), text);
                if (keys == null || wanted.isEmpty()) return;
                keys.forEach((key, value) -> {
                    String shown = Secrets.mask(value);
                    if (contains(key) || contains(shown)) hit(file, said, key, shown);
                });
            } catch (AttuneException e) {
                // Written before the present rules: found by its name only.
            }
        }

        private boolean isFull() {
            return hits.size() >= HITS_MAX || valueChars >= VALUE_CHARS_MAX;
        }

        private boolean contains(String text) {
            return text.toLowerCase(Locale.ROOT).contains(wanted);
        }

        private void hit(Coordinate file, FileSettings said, String key, String value) {
            if (isFull()) return;
            valueChars += key.length() + value.length();
            hits.add(new SearchResponse.Hit(
                    FileJson.location(file), said.owner(), key.isEmpty() ? null : key, key.isEmpty() ? null : value));
        }
    }
}
