package io.mpreg.cli.install;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.jms.archive.XmlElement;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Edits of a user's XML file that keep every other byte: comments, layout, encoding and line ends.
 * All edits refer to the elements as they were read, and must not overlap. New markup is ASCII,
 * with LF between its lines.
 */
final class XmlText {
    private static final String QUOTED = "\"[^\"]*+\"|'[^']*+'";
    private static final Pattern MARKUP =
            Pattern.compile(
                    "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<\\?.*?\\?>"
                            + ("|<!(?:[^>\\[\"']++|" + QUOTED + ")*+")
                            + ("|<(?:[^>\"']++|" + QUOTED + ")*+>"));
    private static final Pattern ATTRIBUTE =
            Pattern.compile("\\s+([^\\s=]+)\\s*=\\s*(" + QUOTED + ")");
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");
    private static final String INDENT = "    ";

    /** The place of an element. An empty-element tag is both its start tag and its end tag. */
    private record Place(MatchResult startTag, MatchResult endTag) {
        int start() {
            return startTag.start();
        }

        int end() {
            return endTag.end();
        }

        boolean isEmptyTag() {
            return startTag.end() == end();
        }
    }

    private record Edit(int start, int end, String text) {}

    private final Charset charset;
    private final String text;
    private final String lineEnd;
    private final XmlElement root;
    private final Map<Node, Place> places = new HashMap<>();
    private final List<Edit> edits = new ArrayList<>();

    XmlText(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        this.root = Descriptor.read(file, bytes).root();
        this.charset = charsetOf(bytes);
        this.text = new String(bytes, charset);
        this.lineEnd =
                LINE_END.matcher(text).results().map(MatchResult::group).findFirst().orElse("\n");
        locate(file);
    }

    /** Returns a charset that shows the markup of a file, and gives all its bytes back. */
    static Charset charsetOf(byte[] xml) {
        if (xml.length < 4 || (xml[2] == 0) == (xml[3] == 0)) {
            return StandardCharsets.ISO_8859_1;
        }
        return xml[2] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    /* The parser tells no positions, but its elements are in the order of the start tags. */
    private void locate(Path file) {
        Iterator<XmlElement> elements =
                Stream.concat(Stream.of(root), root.descendants()).toList().iterator();
        Deque<Map.Entry<Element, MatchResult>> open = new ArrayDeque<>();
        for (MatchResult tag : MARKUP.matcher(text).results().toList()) {
            String markup = tag.group();
            if (markup.startsWith("<!") || markup.startsWith("<?")) {
                continue;
            }
            if (!markup.startsWith("</") && elements.hasNext()) {
                open.push(Map.entry(elements.next().element(), tag));
            }
            if ((markup.startsWith("</") || markup.endsWith("/>")) && !open.isEmpty()) {
                Map.Entry<Element, MatchResult> closed = open.pop();
                places.put(closed.getKey(), new Place(closed.getValue(), tag));
            }
        }
        if (elements.hasNext() || !open.isEmpty()) {
            throw CommandFailure.wrongUse(
                    file
                            + " cannot be edited; save it in UTF-8, and without entities that hold elements");
        }
    }

    XmlElement root() {
        return root;
    }

    private Place place(XmlElement element) {
        return Objects.requireNonNull(places.get(element.element()));
    }

    /** Returns an element as the file spells it. */
    String source(XmlElement element) {
        return text.substring(place(element).start(), place(element).end());
    }

    /** Replaces an element with pieces of markup, each on a line of its own. */
    void replace(XmlElement element, List<String> pieces) {
        Place place = place(element);
        edits.add(
                new Edit(
                        place.start(),
                        place.end(),
                        String.join(lineEnd + indent(element), pieces)));
    }

    /**
     * Removes an element with its line, but not its comments. An emptied parent becomes one tag.
     */
    void remove(XmlElement element) {
        List<String> comments =
                MARKUP.matcher(source(element))
                        .results()
                        .map(MatchResult::group)
                        .filter(markup -> markup.startsWith("<!--"))
                        .toList();
        Place place = place(element);
        Place parent = Objects.requireNonNull(places.get(element.element().getParentNode()));
        int start = beforeSpace(place.start());
        if (!comments.isEmpty()) {
            replace(element, comments);
        } else if (start == parent.startTag.end()
                && place.end() == beforeSpace(parent.endTag.start())) {
            edits.add(new Edit(start - ">".length(), parent.end(), "/>"));
        } else {
            edits.add(new Edit(start, place.end(), ""));
        }
    }

    /** Adds a last child, in the namespace of its parent unless it names another. */
    void append(XmlElement parent, String markup) {
        Element node = parent.element();
        String children =
                node.getPrefix() == null || markup.contains("xmlns=")
                        ? markup
                        : markup.replaceAll(
                                "(</?)(?=\\w)",
                                "$1" + Matcher.quoteReplacement(node.getPrefix() + ":"));
        String indent =
                parent.children().stream()
                        .findFirst()
                        .map(this::indent)
                        .orElse(indent(parent) + INDENT);
        String lines =
                children.lines().map(line -> lineEnd + indent + line).collect(Collectors.joining());
        Place place = place(parent);
        if (place.isEmptyTag()) {
            String endTag = "</" + node.getTagName() + ">";
            edits.add(
                    new Edit(
                            place.end() - "/>".length(),
                            place.end(),
                            ">" + lines + lineEnd + indent(parent) + endTag));
        } else {
            int end = beforeSpace(place.endTag.start());
            edits.add(new Edit(end, end, lines));
        }
    }

    /** Sets an attribute; an empty value removes it. */
    void set(XmlElement element, String name, String value) {
        MatchResult tag = place(element).startTag;
        Optional<MatchResult> present =
                ATTRIBUTE
                        .matcher(text)
                        .region(tag.start(), tag.end())
                        .results()
                        .filter(attribute -> attribute.group(1).equals(name))
                        .findFirst();
        String quoted = '"' + escaped(value) + '"';
        if (value.isEmpty()) {
            present.ifPresent(old -> edits.add(new Edit(old.start(), old.end(), "")));
        } else if (present.isPresent()) {
            edits.add(new Edit(present.get().start(2), present.get().end(2), quoted));
        } else {
            int end = beforeSpace(tag.end() - (place(element).isEmptyTag() ? 2 : 1));
            edits.add(new Edit(end, end, " " + name + "=" + quoted));
        }
    }

    private static String escaped(String value) {
        return value.codePoints()
                .mapToObj(
                        c ->
                                c < ' ' || c > '~' || "<&\"".indexOf(c) >= 0
                                        ? "&#" + c + ";"
                                        : Character.toString(c))
                .collect(Collectors.joining());
    }

    private String indent(XmlElement element) {
        int start = place(element).start();
        return text.substring(beforeSpace(start), start).replaceFirst("(?s).*[\r\n]", "");
    }

    private int beforeSpace(int position) {
        int start = position;
        while (start > 0 && " \t\r\n".indexOf(text.charAt(start - 1)) >= 0) {
            start--;
        }
        return start;
    }

    /** Returns the file with the edits. */
    byte[] bytes() {
        StringBuilder edited = new StringBuilder();
        int done = 0;
        for (Edit edit :
                edits.stream()
                        .sorted(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end))
                        .toList()) {
            edited.append(text, done, edit.start).append(edit.text);
            done = edit.end;
        }
        return edited.append(text, done, text.length()).toString().getBytes(charset);
    }
}
