package dev.attune.e2e.smoke;

import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows every link of the manual that a node serves, in its HTML and in the Markdown beside it. */
final class ManualCrawler {
    private static final Pattern HTML_LINK = Pattern.compile("<(?:a|img|link) [^>]*?(?:href|src)=\"([^\"]*)\"");
    private static final Pattern MARKDOWN_LINK = Pattern.compile("\\]\\(([^)\\s#]+)[^)\\s]*\\)");
    private static final Pattern MARKDOWN_CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");

    private final RestClient node;
    private final Map<String, HttpResponse<String>> responses = new HashMap<>();
    private final Deque<String> unread = new ArrayDeque<>();

    ManualCrawler(RestClient node) {
        this.node = node;
    }

    /** Returns the links, anchors and pictures that lead nowhere, from these pages on. */
    List<String> findBrokenLinks(String... starts) throws IOException, InterruptedException {
        List<String> broken = new ArrayList<>();
        for (String start : starts) fetch(start);
        while (!unread.isEmpty()) {
            String page = unread.remove();
            for (String link : listLinks(page, fetch(page).body()))
                if (!link.contains("://") && !exists(page, link)) broken.add(page + ": " + link);
        }
        return broken;
    }

    /** Returns the paths that have been requested. */
    Set<String> visited() {
        return Set.copyOf(responses.keySet());
    }

    private static List<String> listLinks(String path, String content) {
        if (path.endsWith(".html")) return findAll(HTML_LINK, content);
        if (!path.endsWith(".md")) return List.of();
        return findAll(MARKDOWN_LINK, MARKDOWN_CODE.matcher(content).replaceAll(""));
    }

    private static List<String> findAll(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** An absolute path would work neither from a disk nor behind a proxy. */
    private boolean exists(String page, String link) throws IOException, InterruptedException {
        URI target = URI.create(page).resolve(link);
        if (link.startsWith("/") || !target.getPath().startsWith("/manual/")) return false;
        HttpResponse<String> response = fetch(target.getPath());
        return response.statusCode() == 200
                && (target.getFragment() == null || response.body().contains(" id=\"" + target.getFragment() + '"'));
    }

    private HttpResponse<String> fetch(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = responses.get(path);
        if (response == null) {
            response = node.get(path);
            responses.put(path, response);
            unread.add(path);
        }
        return response;
    }
}
