package dev.attune.config.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.attune.config.record.JsonFactories;
import dev.attune.model.Bytes;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Counts the keys of a content without building a tree, and stops at the limit. It may count too few, for example with YAML aliases. */
public final class KeyCounter {
    // Longer tags are left to the parser, which limits their total length.
    private static final int TAG_LENGTH_CHEAP = 1024;
    private static final JsonFactory JSON =
            JsonFactories.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private KeyCounter() {}

    /** Throws {@link InvalidDocumentException} if the content has too many keys. Other errors are left to the parser. */
    public static void requireWithinLimit(Format format, Bytes content) {
        if (format.hasKeys() && exceedsLimit(format, content)) throw FlatKeys.tooMany(new TextPosition(0, 0));
    }

    private static boolean exceedsLimit(Format format, Bytes content) {
        try {
            String text = Documents.decode(content);
            if (text.startsWith(SecretSyntax.MARK)) return false;
            int keys =
                    switch (format) {
                        case YAML -> countYaml(text);
                        case JSON -> countJson(text);
                        case XML -> countXml(text);
                        case TOML -> new TomlRewriter(text).values();
                        default -> countProperties(text);
                    };
            return keys > FlatKeys.KEYS_MAX;
        } catch (IOException | XMLStreamException | RuntimeException malformed) {
            // The parser reports it, with a position and without quoting a secret.
            return false;
        }
    }

    private static int countYaml(String text) {
        Parser parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
        // For each open collection: whether it is a map, and how many nodes it has.
        boolean[] isMap = new boolean[Documents.DEPTH_MAX + 2];
        int[] nodes = new int[isMap.length];
        int depth = 0;
        int keys = 0;
        while (keys <= FlatKeys.KEYS_MAX && depth <= Documents.DEPTH_MAX && !parser.checkEvent(Event.ID.StreamEnd)) {
            Event event = parser.getEvent();
            if (YamlStarts.measureTag(event) > TAG_LENGTH_CHEAP) break;
            if (event instanceof NodeEvent) nodes[depth]++;
            if (event instanceof CollectionStartEvent) {
                isMap[++depth] = event.is(Event.ID.MappingStart);
                nodes[depth] = 0;
            } else if (event instanceof CollectionEndEvent) {
                if (depth > 1 && !isMap[depth] && nodes[depth] == 0) keys++;
                depth--;
            } else if (event.is(Event.ID.Scalar) && depth > 0 && (!isMap[depth] || nodes[depth] % 2 == 0)) {
                keys++;
            }
        }
        return keys;
    }

    private static int countJson(String text) throws IOException {
        int keys = 0;
        try (JsonParser parser = JSON.createParser(text)) {
            boolean arrayStarted = false;
            while (keys <= FlatKeys.KEYS_MAX && parser.nextToken() != null) {
                if (parser.currentToken().isScalarValue() || (arrayStarted && parser.hasToken(JsonToken.END_ARRAY)))
                    keys++;
                arrayStarted = parser.hasToken(JsonToken.START_ARRAY);
            }
        }
        return keys;
    }

    private static int countXml(String text) throws XMLStreamException {
        XMLStreamReader reader = XmlDocument.open(text);
        int keys = 0;
        int depth = 0;
        boolean leaf = false;
        while (keys <= FlatKeys.KEYS_MAX && depth <= Documents.DEPTH_MAX && reader.hasNext()) {
            reader.next();
            if (reader.isStartElement()) {
                leaf = ++depth > 1;
                // Attributes that differ only in their namespace are one key.
                for (int i = 0; i < reader.getAttributeCount(); i++)
                    if (reader.getAttributeNamespace(i) == null) keys++;
            } else if (reader.isEndElement()) {
                if (leaf) keys++;
                leaf = false;
                depth--;
            }
        }
        return keys;
    }

    private static int countProperties(String text) throws IOException {
        DistinctKeys keys = new DistinctKeys();
        keys.load(new StringReader(text));
        return keys.size();
    }

    /** Retains no values, and at most one key beyond the limit. */
    private static final class DistinctKeys extends Properties {
        private static final long serialVersionUID = 1L;

        @Override
        public synchronized Object put(Object key, Object value) {
            return size() > FlatKeys.KEYS_MAX ? value : super.put(key, "");
        }
    }
}
