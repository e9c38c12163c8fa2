package io.e3fx.keyspace.syntax;

import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Validates XML with the JDK's parser. DTDs and custom entities are disabled, so nothing is fetched or expanded.
 * Reformatting changes only whitespace between tags, never within text.
 */
final class Xml implements FormatRules {

    private static final String INDENT = "  ";

    @Override
    public FormatCheck check(String value) {
        try {
            XMLStreamReader in = reader(value);
            int depth = 0;
            while (in.hasNext()) {
                int event = in.next();
                depth += event == XMLStreamReader.START_ELEMENT ? 1 : event == XMLStreamReader.END_ELEMENT ? -1 : 0;
                if (depth > Formats.MAX_DEPTH) {
                    return new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP);
                }
            }
            in.close();
            return new FormatCheck.Valid();
        } catch (XMLStreamException failure) {
            int line = failure.getLocation() == null ? 1 : failure.getLocation().getLineNumber();
            int column =
                    failure.getLocation() == null ? 1 : failure.getLocation().getColumnNumber();
            return new FormatCheck.Invalid(
                    Math.max(1, line), Math.max(1, column), message(String.valueOf(failure.getMessage())));
        }
    }

    private static XMLStreamReader reader(String value) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        // Ignore namespaces, because the value may be a document fragment that lacks their declarations.
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        return factory.createXMLStreamReader(new StringReader(value));
    }

    private static String message(String whole) {
        int at = whole.indexOf("Message: ");
        return at < 0 ? whole : whole.substring(at + "Message: ".length()).strip();
    }

    @Override
    public List<Part> parts(String value) {
        List<Part> parts = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        try {
            XMLStreamReader in = reader(value);
            while (in.next() != XMLStreamReader.END_DOCUMENT) {
                if (in.isCharacters() || in.getEventType() == XMLStreamReader.CDATA) {
                    text.append(in.getText());
                    continue;
                }
                parts.add(new Part(Part.Kind.STRING, text.toString()));
                text.setLength(0);
                addMarkup(in, parts);
            }
        } catch (XMLStreamException failure) {
            throw new IllegalArgumentException("not valid XML", failure);
        }
        return parts;
    }

    private static void addMarkup(XMLStreamReader in, List<Part> parts) {
        switch (in.getEventType()) {
            case XMLStreamReader.START_ELEMENT -> {
                parts.add(new Part(Part.Kind.ELEMENT, in.getLocalName()));
                for (int index = 0; index < in.getAttributeCount(); index++) {
                    parts.add(new Part(Part.Kind.ATTRIBUTE, in.getAttributeLocalName(index)));
                    parts.add(new Part(Part.Kind.STRING, in.getAttributeValue(index)));
                }
            }
            case XMLStreamReader.END_ELEMENT -> parts.add(new Part(Part.Kind.END));
            case XMLStreamReader.ENTITY_REFERENCE -> parts.add(new Part(Part.Kind.ENTITY, in.getLocalName()));
            case XMLStreamReader.COMMENT -> parts.add(new Part(Part.Kind.REMARK, in.getText()));
            default -> parts.add(new Part(Part.Kind.REMARK));
        }
    }

    @Override
    public Reformatted pretty(String value) {
        return new Reformatted.Done(reformat(value, true));
    }

    @Override
    public Reformatted minify(String value) {
        return new Reformatted.Done(reformat(value, false));
    }

    @Override
    public boolean isSame(String value, String other) {
        try {
            return content(reader(value)).equals(content(reader(other)));
        } catch (XMLStreamException _) {
            return false;
        }
    }

    /**
     * Reads the content of the current element or document. Whitespace between child nodes is dropped, unless the
     * element also contains text.
     */
    private static List<Object> content(XMLStreamReader in) throws XMLStreamException {
        List<Object> parts = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        boolean hasText = false;
        while (in.hasNext() && in.next() != XMLStreamReader.END_ELEMENT) {
            if (in.isCharacters() || in.getEventType() == XMLStreamReader.CDATA) {
                text.append(in.getText());
                continue;
            }
            hasText |= !isWhitespace(text);
            parts.add(text.toString());
            text.setLength(0);
            parts.add(
                    switch (in.getEventType()) {
                        case XMLStreamReader.START_ELEMENT -> List.of(tag(in), content(in));
                        case XMLStreamReader.PROCESSING_INSTRUCTION ->
                            List.of(in.getPITarget(), String.valueOf(in.getPIData()));
                        default -> List.of(in.hasText() ? String.valueOf(in.getText()) : "");
                    });
        }
        if (!parts.isEmpty() && !hasText && isWhitespace(text)) {
            parts.removeIf(part -> part instanceof String);
        } else {
            parts.add(text.toString());
        }
        return parts;
    }

    /** Whether the text is whitespace in XML. Other spaces, such as the ideographic space, are data. */
    private static boolean isWhitespace(CharSequence text) {
        return text.chars().allMatch(c -> c == ' ' || c == '\t' || c == '\r' || c == '\n');
    }

    private static List<String> tag(XMLStreamReader in) {
        List<String> tag = new ArrayList<>(List.of(in.getPrefix() + ":" + in.getLocalName()));
        for (int index = 0; index < in.getAttributeCount(); index++) {
            tag.add(in.getAttributeName(index) + "=" + in.getAttributeValue(index));
        }
        return tag;
    }

    /** A tag, another markup construct, or the text between two of them. */
    private record Piece(Kind kind, String text) {}

    private enum Kind {
        OPEN,
        CLOSE,
        EMPTY,
        OTHER,
        TEXT
    }

    private static String reformat(String value, boolean isPretty) {
        List<Piece> pieces = pieces(value);
        boolean[] isMixed = mixed(pieces);
        StringBuilder out = new StringBuilder(value.length());
        int depth = 0;
        for (int index = 0; index < pieces.size(); index++) {
            Piece piece = pieces.get(index);
            boolean isVerbatim = isMixed[index];
            boolean isLayout = piece.kind() == Kind.TEXT && isWhitespace(piece.text());
            if (!isVerbatim && isLayout) {
                boolean isBetweenTags = index > 0 && index < pieces.size() - 1;
                out.append(isPretty && isBetweenTags ? FormatRules.blankLines(piece.text()) : "");
                continue;
            }
            if (piece.kind() == Kind.CLOSE) {
                depth--;
            }
            if (isPretty && !isVerbatim && !out.isEmpty()) {
                out.append('\n').append(INDENT.repeat(Math.max(0, depth)));
            }
            out.append(piece.text());
            if (piece.kind() == Kind.OPEN) {
                depth++;
            }
        }
        return out.toString();
    }

    /**
     * Returns, for each piece, whether it is inside an element whose whitespace is significant. Whitespace is
     * significant if the element is a leaf, contains text, or has an {@code xml:space} attribute.
     */
    private static boolean[] mixed(List<Piece> pieces) {
        int[] parent = new int[pieces.size()];
        boolean[] hasText = new boolean[pieces.size()];
        Deque<Integer> open = new ArrayDeque<>();
        for (int index = 0; index < pieces.size(); index++) {
            Piece piece = pieces.get(index);
            if (piece.kind() == Kind.CLOSE && !open.isEmpty()) {
                int start = open.pop();
                parent[index] = start;
                boolean isLeaf = start == index - 1 || start == index - 2;
                hasText[start] |= isLeaf;
                continue;
            }
            parent[index] = open.isEmpty() ? -1 : open.peek();
            boolean isText = piece.kind() == Kind.TEXT && !isWhitespace(piece.text());
            boolean isCounted = isText || piece.text().startsWith("<![CDATA[");
            if (isCounted && parent[index] >= 0) {
                hasText[parent[index]] = true;
            }
            if (piece.kind() == Kind.OPEN) {
                open.push(index);
                hasText[index] = piece.text().contains("xml:space");
            }
        }
        boolean[] isMixed = new boolean[pieces.size()];
        for (int index = 0; index < pieces.size(); index++) {
            int above = parent[index];
            isMixed[index] = above >= 0 && (hasText[above] || isMixed[above]);
        }
        return isMixed;
    }

    private static List<Piece> pieces(String value) {
        List<Piece> pieces = new ArrayList<>();
        int at = 0;
        while (at < value.length()) {
            int end;
            Kind kind;
            if (value.charAt(at) != '<') {
                end = find(value, "<", at, 0);
                kind = Kind.TEXT;
            } else if (value.startsWith("<!--", at)) {
                end = find(value, "-->", at, 3);
                kind = Kind.OTHER;
            } else if (value.startsWith("<![CDATA[", at)) {
                end = find(value, "]]>", at, 3);
                kind = Kind.OTHER;
            } else if (value.startsWith("<?", at)) {
                end = find(value, "?>", at, 2);
                kind = Kind.OTHER;
            } else if (value.startsWith("<!", at)) {
                end = endOfDoctype(value, at);
                kind = Kind.OTHER;
            } else {
                end = endOfTag(value, at);
                kind = value.startsWith("</", at)
                        ? Kind.CLOSE
                        : value.startsWith("/>", end - 2) ? Kind.EMPTY : Kind.OPEN;
            }
            pieces.add(new Piece(kind, value.substring(at, end)));
            at = end;
        }
        return pieces;
    }

    private static int find(String value, String part, int from, int extra) {
        int place = value.indexOf(part, from);
        return place < 0 ? value.length() : place + extra;
    }

    private static int endOfTag(String value, int from) {
        char quote = 0;
        for (int at = from; at < value.length(); at++) {
            char c = value.charAt(at);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '>') {
                return at + 1;
            }
        }
        return value.length();
    }

    private static int endOfDoctype(String value, int from) {
        int brackets = 0;
        for (int at = from; at < value.length(); at++) {
            char c = value.charAt(at);
            brackets += c == '[' ? 1 : c == ']' ? -1 : 0;
            if (c == '>' && brackets <= 0) {
                return at + 1;
            }
        }
        return value.length();
    }
}
