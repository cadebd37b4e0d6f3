package dev.attune.e2e.model;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.release.Pointer;
import dev.attune.rollout.record.InstanceState;
import dev.attune.workflows.history.HistoryQuery;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads what the instances get and what the history says, and remembers the releases and rows that later steps name. */
final class ProductObserver {

    private static final Pattern LINE = Pattern.compile("(\\w+)(?:: |=)([\"']?(.+?)[\"']?)");

    private final InMemoryNode node;
    private final Map<Map.Entry<App, Long>, Content> releases = new HashMap<>();
    private final Map<String, Integer> passwords = new HashMap<>();
    private final Map<Long, Integer> stepsByRevision = new HashMap<>();
    private final NavigableMap<Integer, HistoryPage.Write> rows = new TreeMap<>();
    private final Map<Integer, String> ciphertexts = new HashMap<>();

    ProductObserver(InMemoryNode node) {
        this.node = node;
    }

    Observation observe(Step step, Response response, long sinceMillis) {
        List<Observation.Row> history = readHistory(step, sinceMillis);
        return new Observation(
                response,
                readServed(),
                readDeclaredPool(),
                findRow(step.number())
                        .map(row -> row.origin().rollout())
                        .map(this::readCanaries)
                        .orElse(Set.of()),
                history);
    }

    Map<Instance, Content> readServed() {
        Map<App, Pointer> pointers = new EnumMap<>(App.class);
        Map<Instance, Content> served = new EnumMap<>(Instance.class);
        for (Instance instance : Instance.values()) {
            App app = instance.app;
            long release = pointers.computeIfAbsent(app, node::readPointer).releaseFor(InMemoryNode.describe(instance));
            served.put(instance, read(app, release));
        }
        return served;
    }

    /** Returns the values of the current releases. */
    Content readCurrent() {
        Content all = Content.EMPTY;
        for (App app : App.ALL)
            all = all.with(read(app, node.readPointer(app).stable()).values());
        return all;
    }

    private int readDeclaredPool() {
        return node.readDeclared(
                Key.POOL, read(App.SHOP, node.readPointer(App.SHOP).stable()).get(Key.POOL));
    }

    private Content read(App app, long release) {
        return releases.computeIfAbsent(Map.entry(app, release), any -> parse(node.readText(app, release)));
    }

    /** Is stricter than the product's parsers, so that it notices a key that a merge has left twice. */
    private Content parse(String text) {
        Map<Key, Integer> values = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) throw new IllegalStateException("malformed line in: " + text);
            Key key = Words.parse(Key.class, parts.group(1));
            int value = key == Key.PASSWORD ? decrypt(parts.group(3)) : Integer.parseInt(parts.group(3));
            if (key == Key.PASSWORD) ciphertexts.put(value, parts.group(2));
            if (values.put(key, value) != null) throw new IllegalStateException("duplicate key in: " + text);
        }
        return Content.EMPTY.with(values);
    }

    private int decrypt(String password) {
        if (!password.startsWith("{sealed:")) throw new IllegalStateException("not encrypted: " + password);
        return passwords.computeIfAbsent(password, any -> Integer.parseInt(node.decrypt(password)));
    }

    /** Returns the text of a file. A password that the server has already is encrypted, as in a downloaded file. */
    String format(Content content, App app) {
        int password = content.get(Key.PASSWORD);
        return content.format(app, ciphertexts.getOrDefault(password, "\"{secret}" + password + "\""));
    }

    /** A row that is new belongs to the current step. */
    private List<Observation.Row> readHistory(Step current, long sinceMillis) {
        HistoryQuery query = new HistoryQuery(InMemoryNode.ENVIRONMENT, "", "", "", sinceMillis, Long.MAX_VALUE, 200);
        List<Observation.Row> found = new ArrayList<>();
        for (HistoryPage.Write row :
                node.history.list(InMemoryNode.OPERATOR, query).writes()) {
            if (row.files().get(0).action().equals("tuning")) continue;
            int step = stepsByRevision.computeIfAbsent(row.revision(), any -> current.number());
            Set<Key> keys = EnumSet.noneOf(Key.class);
            for (HistoryPage.File file : row.files())
                ApiValues.orEmpty(file.keys()).forEach(key -> keys.add(Words.parse(Key.class, key.key())));
            rows.put(step, row);
            found.add(new Observation.Row(
                    step, Words.parse(Write.State.class, row.result().outcome()), keys, row.undone() != null));
        }
        return found;
    }

    Optional<HistoryPage.Write> findRow(int step) {
        return Optional.ofNullable(rows.get(step));
    }

    long findRunningRollout(App app) {
        return rows.values().stream()
                .filter(row -> row.result().outcome().equals("in-progress")
                        && row.files().stream().anyMatch(file -> file.file().equals(app.file)))
                .findFirst()
                .map(row -> row.origin().rollout())
                .orElseThrow();
    }

    private Set<Instance> readCanaries(long rollout) {
        return node
                .rolloutService
                .get(InMemoryNode.OPERATOR, InMemoryNode.ENVIRONMENT, rollout)
                .targets()
                .entrySet()
                .stream()
                .filter(each -> each.getValue().progress().state() == InstanceState.APPLIED)
                .map(each -> Words.parse(Instance.class, each.getKey().id()))
                .collect(Collectors.toSet());
    }
}
