package dev.attune.services.search;

import dev.attune.access.Principal;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileJson;
import dev.attune.services.files.FileListing;
import dev.attune.services.files.FileService;
import dev.attune.services.files.FileView;
import dev.attune.services.files.FileWalker;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.secrets.Secrets;
import dev.attune.services.settings.SettingsService;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds names, keys, values and lines in the current files that the caller may see. Secrets are masked for every caller. */
public final class FileSearch {
    public static final int HITS_MAX = 200;

    private static final int FILES_MAX = 10_000;
    private static final int EXCERPT_CHARS = 200;
    private static final Pattern COMMENT = Pattern.compile("#|!|//|/\\*|<!--");
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern PARENT = Pattern.compile("\\W*+([\\w.-]++)\\W*+");
    private static final int VALUE_CHARS_MAX = 2 << 20;
    // Beyond this work in one file, matching lines are reported even if they repeat a key.
    private static final long COMPARED_CHARS_MAX = 64 << 20;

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
        private final String wanted;
        private final List<String> words;
        private final List<SearchResponse.Hit> hits = new ArrayList<>();
        private final Map<String, Map<String, FileSettings>> known = new LinkedHashMap<>();
        private int seen;
        private long valueChars;
        private long comparedChars;
        private long pageComparedChars;
        // The hits of the current file so far, and those of them that earlier pages had.
        private int fileHits;
        private int skipped;
        // Null until the page has ended early.
        private @Nullable SearchCursor next;

        Search(Principal caller, Criteria criteria) {
            this.caller = caller;
            this.criteria = criteria;
            this.wanted = criteria.text.toLowerCase(Locale.ROOT);
            this.words = WORD.matcher(wanted).results().map(MatchResult::group).toList();
        }

        boolean visit(FileListing.Entry entry) {
            Coordinate file = entry.file();
            pageComparedChars += comparedChars;
            if (++seen > FILES_MAX || pageComparedChars > COMPARED_CHARS_MAX) {
                next = new SearchCursor(file, 0);
                return false;
            }
            comparedChars = 0;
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
            searchFile(file, view.format(), view.release().text(), settings);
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

        private void searchFile(Coordinate file, Format format, Bytes content, FileSettings settings) {
            if (contains(file.file())) hit(file, settings, null, null, null);
            if (wanted.isEmpty() || format == Format.BINARY) return;
            String text = TextFile.shown(content);
            if (!mayMatch(text)) return;
            List<SearchResponse.Hit> keys = new ArrayList<>();
            Documents.findKeys(file.file(), format, content, NodeLimits.parsing())
                    .orElse(Map.of())
                    .forEach((key, value) -> {
                        String shown = Secrets.mask(value);
                        if (next == null && (contains(key) || contains(shown)))
                            keys.add(hit(file, settings, key, shown, null));
                    });
            Iterator<String> lines = Secrets.mask(text).lines().iterator();
            for (int number = 1; lines.hasNext() && next == null; number++) {
                String line = lines.next().strip();
                if (contains(line)
                        && (comparedChars > COMPARED_CHARS_MAX
                                || COMMENT.matcher(line).lookingAt()
                                || keys.stream().noneMatch(key -> repeats(line, key))))
                    hit(file, settings, null, excerpt(line), number);
            }
        }

        /** Avoids parsing most files. A key is joined from several places, but each word of it is in the text, unless that has escapes. */
        private boolean mayMatch(String text) {
            if (text.indexOf('\\') >= 0 || text.indexOf('&') >= 0) return true;
            String lowerCase = text.toLowerCase(Locale.ROOT);
            return words.stream().allMatch(lowerCase::contains);
        }

        /** Returns whether a line only shows a key that was found already, or opens one of its parents. */
        private boolean repeats(String line, SearchResponse.Hit hit) {
            String value = Objects.requireNonNull(hit.value());
            comparedChars += line.length()
                    + value.length()
                    + Objects.requireNonNull(hit.key()).length();
            if (comparedChars > COMPARED_CHARS_MAX) return false;
            Matcher parent = PARENT.matcher(line);
            return parent.matches()
                    ? Objects.requireNonNull(hit.key()).contains(parent.group(1)) || value.contains(parent.group(1))
                    : Stream.of("", "\"", "'", ",", "\",")
                            .anyMatch(end -> !value.isEmpty() && line.endsWith(value + end));
        }

        private String excerpt(String line) {
            if (line.length() <= EXCERPT_CHARS) return line;
            int start = Math.max(
                    0,
                    Math.min(
                            line.toLowerCase(Locale.ROOT).indexOf(wanted) - EXCERPT_CHARS / 4,
                            line.length() - EXCERPT_CHARS));
            return (start > 0 ? "…" : "")
                    + line.substring(start, start + EXCERPT_CHARS)
                    + (start + EXCERPT_CHARS < line.length() ? "…" : "");
        }

        private boolean isFull() {
            return hits.size() >= criteria.limit || valueChars >= VALUE_CHARS_MAX;
        }

        private boolean contains(String text) {
            return text.toLowerCase(Locale.ROOT).contains(wanted);
        }

        private SearchResponse.Hit hit(
                Coordinate file,
                FileSettings settings,
                @Nullable String key,
                @Nullable String value,
                @Nullable Integer line) {
            var hit = new SearchResponse.Hit(FileJson.location(file), settings.owner(), key, value, line);
            if (isFull()) {
                next = new SearchCursor(file, fileHits);
            } else if (++fileHits > skipped) {
                valueChars += value == null ? 0 : value.length();
                hits.add(hit);
            }
            return hit;
        }
    }
}
