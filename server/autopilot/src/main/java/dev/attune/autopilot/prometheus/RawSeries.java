package dev.attune.autopilot.prometheus;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.attune.config.record.JsonFactories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One series of a query's result, with its finite samples, oldest first. */
public record RawSeries(SortedMap<String, String> labels, List<Point> points) {
    private static final JsonFactory JSON = JsonFactories.builder().build();

    /** One sample. */
    public record Point(long atMillis, double value) {}

    /** Reads a vector or a matrix, without building a tree. Returns empty for a malformed, failed or incomplete result. */
    static Optional<List<RawSeries>> parseAll(String body) {
        List<RawSeries> all = new ArrayList<>();
        boolean succeeded = false;
        try (JsonParser json = JSON.createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) return Optional.empty();
            while (json.nextToken() != null) {
                if (json.currentToken() != JsonToken.FIELD_NAME) continue;
                String field = json.currentName();
                json.nextToken();
                switch (field) {
                    case "status" -> succeeded = json.getText().equals("success");
                    case "result" -> {
                        while (json.nextToken() == JsonToken.START_OBJECT) all.add(parse(json));
                    }
                    case "warnings" -> {
                        while (json.nextToken() == JsonToken.VALUE_STRING)
                            if (!json.getText().startsWith("PromQL info")) return Optional.empty();
                    }
                    default -> {
                        if (!field.equals("data")) json.skipChildren();
                    }
                }
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return succeeded ? Optional.of(all) : Optional.empty();
    }

    private static RawSeries parse(JsonParser json) throws IOException {
        RawSeries series = new RawSeries(new TreeMap<>(), new ArrayList<>());
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "metric" -> {
                    while (json.nextToken() == JsonToken.FIELD_NAME) {
                        String label = json.currentName();
                        json.nextToken();
                        series.labels.put(label, json.getText());
                    }
                }
                case "value" -> series.readPoint(json);
                case "values" -> {
                    while (json.nextToken() == JsonToken.START_ARRAY) series.readPoint(json);
                }
                default -> json.skipChildren();
            }
        }
        return series;
    }

    private void readPoint(JsonParser json) throws IOException {
        json.nextToken();
        long atMillis = Math.round(json.getDoubleValue() * 1_000);
        json.nextToken();
        double value = json.getValueAsDouble(Double.NaN);
        json.nextToken();
        if (Double.isFinite(value)) points.add(new Point(atMillis, value));
    }
}
