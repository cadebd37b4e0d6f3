package dev.attune.workflows.bulk;

import dev.attune.access.Principal;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileJson;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.read.FileWalker;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds names, keys, values and lines in the current files that the caller may see. Secrets are masked for every caller. */
public final class FileSearch {
    public static final int HITS_DEFAULT = 200;
    // The next page parses its first file again, so a long list needs large pages.
    public static final int HITS_MAX = 10_000;

    private static final int FILES_MAX = 10_000;
    private static final int PAGE_CHARS_MAX = 2 << 20;

    private final FileService files;
    private final SettingsService settings;

    public FileSearch(FileService files, SettingsService settings) {
        this.files = files;
        this.settings = settings;
    }

    /**
     * A search request.
     *
     * @param text a case-insensitive substring of a key, value, line or file name
     */
    public record Criteria(
            String text,
            Optional<String> environment,
            Optional<String> application,
            Optional<String> tag,
            Optional<String> owner,
            Optional<SearchCursor> after,
            int limit) {}

    public SearchResponse run(Principal caller, Criteria criteria) {
        Search search = new Search(caller, criteria);
        new FileWalker(files, caller, criteria.after.map(SearchCursor::file).orElse(null))
                .run(criteria.environment, criteria.application, search::visit);
        SearchCursor next = search.next;
        return new SearchResponse(search.hits, next != null, next == null ? null : next.toString());
    }

    /** The state of one search. Not thread-safe. */
    private final class Search {
        private final Principal caller;
        private final Criteria criteria;
        private final TextMatcher matcher;
        private final List<SearchResponse.Hit> hits = new ArrayList<>();
        private final Map<String, Map<String, FileSettings>> known = new LinkedHashMap<>();
        private int seen;
        private long chars;
        // The hits of the current file so far, and those of them that earlier pages had.
        private int fileHits;
        private int skipped;
        // Null until the page has ended early.
        private @Nullable SearchCursor next;

        Search(Principal caller, Criteria criteria) {
            this.caller = caller;
            this.criteria = criteria;
            this.matcher = new TextMatcher(criteria.text);
        }

        boolean visit(FileListing.Entry entry) {
            Coordinate file = entry.file();
            if (++seen > FILES_MAX) {
                next = new SearchCursor(file, 0);
                return false;
            }
            fileHits = 0;
            skipped = criteria.after
                    .filter(each -> each.file().equals(file))
                    .map(SearchCursor::skipped)
                    .orElse(0);
            FileSettings settings = findSettings(file);
            boolean fits = criteria.tag.map(settings.tags()::contains).orElse(true)
                    && criteria.owner.map(settings.owner()::equals).orElse(true);
            if (!fits) return true;
            FileView view = files.read(caller, file, entry.pointer().stable(), ReadLevel.STALE);
            if (matcher.matches(file.file()) && !add(file, settings, null, null, null)) return false;
            matcher.find(
                    file.file(),
                    view.format(),
                    view.release().text(),
                    match -> add(file, settings, match.key(), match.value(), match.line()));
            return next == null;
        }

        private FileSettings findSettings(Coordinate file) {
            String place = file.environment() + "/" + file.application();
            Map<String, FileSettings> here = known.get(place);
            if (here != null) return here.getOrDefault(file.file(), FileSettings.NONE);
            Map<String, FileSettings> found =
                    settings.files(caller, file.environment(), file.application(), ReadLevel.STALE);
            // The walk never returns to an application.
            known.clear();
            known.put(place, found);
            return found.getOrDefault(file.file(), FileSettings.NONE);
        }

        /** Returns false if the page is full. */
        private boolean add(
                Coordinate file,
                FileSettings settings,
                @Nullable String key,
                @Nullable String value,
                @Nullable Integer line) {
            if (hits.size() >= criteria.limit || chars >= PAGE_CHARS_MAX) {
                next = new SearchCursor(file, fileHits);
                return false;
            }
            if (++fileHits <= skipped) return true;
            for (String each : new String[] {file.toString(), settings.owner(), key, value})
                if (each != null) chars += each.length();
            hits.add(new SearchResponse.Hit(FileJson.location(file), settings.owner(), key, value, line));
            return true;
        }
    }
}
