package dev.attune.config.format;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * XML 1.0. The document type declaration is skipped, so nothing is expanded and nothing is fetched. Keys are the element
 * names below the root, joined by dots; an attribute is {@code element@name}; siblings of one name are a list.
 */
final class XmlDocument {
    private static final int ELEMENTS_MAX = 200_000;

    private XmlDocument() {}

    /** One element as parsed. */
    static final class Element {
        final String name;
        final TextPosition place;
        final Map<String, String> attributes = new LinkedHashMap<>();
        final List<Element> children = new ArrayList<>();
        final StringBuilder text = new StringBuilder();

        Element(String name, TextPosition place) {
            this.name = name;
            this.place = place;
        }
    }

    static Map<String, String> keys(Element root, ParseLimits limits) {
        FlatKeys keys = new FlatKeys(limits);
        flatten(root, "", keys);
        return keys.toMap();
    }

    /** Parses the text and returns the root element. */
    static Element parse(String text, ParseLimits limits) {
        try {
            return read(open(text), new TreeBudget(limits));
        } catch (XMLStreamException e) {
            TextPosition place = e.getLocation() == null ? new TextPosition(0, 0) : place(e.getLocation());
            InvalidDocumentException invalid = place.invalid(problem(e));
            throw text.contains("<!ENTITY") ? invalid.and("the entities of a document type are not expanded") : invalid;
        }
    }

    private static XMLStreamReader open(String text) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, true);
        return factory.createXMLStreamReader(new StringReader(XmlDoctype.blank(text)));
    }

    private static Element read(XMLStreamReader reader, TreeBudget budget) throws XMLStreamException {
        List<Element> open = new ArrayList<>();
        int elements = 0;
        int attributes = 0;
        Element root = null;
        while (reader.hasNext()) {
            int event = reader.next();
            if (event == XMLStreamConstants.DTD)
                throw place(reader.getLocation()).invalid("a second or malformed document type declaration");
            if (event == XMLStreamConstants.ENTITY_REFERENCE)
                throw place(reader.getLocation())
                        .invalid("unknown entity (expected: &lt; &gt; &amp; &quot; or &apos;)");
            if (event == XMLStreamConstants.START_ELEMENT) {
                TextPosition place = place(reader.getLocation());
                if (++elements > ELEMENTS_MAX) throw place.invalid("elements: more than " + ELEMENTS_MAX);
                if (open.size() >= Documents.DEPTH_MAX)
                    throw place.invalid("nesting: deeper than " + Documents.DEPTH_MAX);
                budget.countContainers(1);
                Element element = new Element(reader.getLocalName(), place);
                for (int i = 0; i < reader.getAttributeCount(); i++)
                    element.attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
                // Each attribute becomes a key.
                attributes += element.attributes.size();
                if (attributes > FlatKeys.KEYS_MAX) throw FlatKeys.tooMany(place);
                if (root == null) root = element;
                else open.get(open.size() - 1).children.add(element);
                open.add(element);
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                open.remove(open.size() - 1);
            } else if ((event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA)
                    && !open.isEmpty()) {
                open.get(open.size() - 1).text.append(reader.getText());
            }
        }
        if (root == null) throw new TextPosition(1, 1).invalid("empty (expected: an element)");
        return root;
    }

    // Recursion is bounded by the depth that reading allows.
    private static void flatten(Element element, String path, FlatKeys keys) {
        element.attributes.forEach((name, value) -> keys.add(path + "@" + name, value, element.place));
        if (element.children.isEmpty()) {
            if (!path.isEmpty()) keys.add(path, element.text.toString().strip(), element.place);
            return;
        }
        Map<String, Integer> counts = new HashMap<>();
        for (Element child : element.children) counts.merge(child.name, 1, Integer::sum);
        Map<String, Integer> next = new HashMap<>();
        for (Element child : element.children) {
            String name = FlatKeys.child(path, child.name, child.place);
            if (counts.getOrDefault(child.name, 0) > 1)
                name = FlatKeys.element(name, next.merge(child.name, 1, Integer::sum) - 1);
            flatten(child, name, keys);
        }
    }

    private static TextPosition place(Location at) {
        return new TextPosition(Math.max(0, at.getLineNumber()), Math.max(0, at.getColumnNumber()));
    }

    private static String problem(XMLStreamException e) {
        String text = String.valueOf(e.getMessage());
        int mark = text.indexOf("Message: ");
        return JsonDocument.firstLine(mark < 0 ? text : text.substring(mark + "Message: ".length()));
    }
}
