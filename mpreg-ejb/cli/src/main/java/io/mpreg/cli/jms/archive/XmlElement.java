package io.mpreg.cli.jms.archive;

import io.mpreg.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/** An element of a descriptor. Children are found by local name, and missing text is empty. */
public record XmlElement(Descriptor file, Element element) {
    public String tag() {
        return element.getLocalName();
    }

    public String attribute(String name) {
        return element.getAttribute(name).strip();
    }

    /** Returns the children with one of the tags, or all if none is given. */
    public List<XmlElement> children(String... tags) {
        List<XmlElement> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child
                    && (tags.length == 0 || List.of(tags).contains(child.getLocalName()))) {
                children.add(new XmlElement(file, child));
            }
        }
        return children;
    }

    /** Returns the children of all children with a tag. */
    public List<XmlElement> within(String tag) {
        return children(tag).stream().flatMap(child -> child.children().stream()).toList();
    }

    /** Returns the elements below this one, at any depth. */
    public Stream<XmlElement> descendants() {
        return children().stream()
                .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    /** Returns the text of the first child with one of the tags. */
    public String text(String... tags) {
        return children(tags).stream()
                .map(child -> child.element.getTextContent().strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the first child with a tag, which is added if there is none. */
    public XmlElement child(String tag) {
        return children(tag).stream().findFirst().orElseGet(() -> add(tag));
    }

    /** Appends a child in this element's namespace. */
    public XmlElement add(String tag) {
        return add(element.getNamespaceURI(), tag);
    }

    /** Appends a child on a line of its own. */
    public XmlElement add(@Nullable String namespace, String tag) {
        StringBuilder indent = new StringBuilder("\n");
        for (Node up = element.getParentNode(); up instanceof Element; up = up.getParentNode()) {
            indent.append("  ");
        }
        if (element.getLastChild() instanceof Text end && end.getData().isBlank()) {
            element.removeChild(end);
        }
        Element child = element.getOwnerDocument().createElementNS(namespace, tag);
        element.appendChild(element.getOwnerDocument().createTextNode(indent + "  "));
        element.appendChild(child);
        element.appendChild(element.getOwnerDocument().createTextNode(indent.toString()));
        file.markChanged();
        return new XmlElement(file, child);
    }

    /** Sets the text of a child; returns this element. */
    public XmlElement with(String tag, String text) {
        child(tag).element.setTextContent(checked(text));
        file.markChanged();
        return this;
    }

    /** Sets an attribute; returns this element. */
    public XmlElement withAttribute(String name, String value) {
        element.setAttribute(name, checked(value));
        file.markChanged();
        return this;
    }

    private static String checked(String text) {
        if (text.chars().anyMatch(c -> (c < ' ' && "\t\n\r".indexOf(c) < 0) || c >= 0xFFFE)) {
            throw CommandFailure.wrongUse(
                    "'" + text + "' has a control character, which XML cannot hold; remove it");
        }
        return text;
    }

    public void remove() {
        Node parent = element.getParentNode();
        if (parent != null) {
            parent.removeChild(element);
            file.markChanged();
        }
    }
}
