package io.mpreg.cli.jms.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.terminal.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Comment;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An XML file of an application, which remembers whether it was changed. */
public final class Descriptor {
    /** The namespace of the standard descriptors. */
    public static final String JAKARTA = "https://jakarta.ee/xml/ns/jakartaee";

    private final String archive;
    private final String name;
    private final Document document;
    private final boolean original;
    private boolean changed;

    private Descriptor(String archive, String name, Document document, boolean original) {
        this.archive = archive;
        this.name = name;
        this.document = document;
        this.original = original;
    }

    static Descriptor read(Zip zip, String name) throws IOException {
        return new Descriptor(zip.path(""), name, parse(zip.label(name), zip.read(name)), true);
    }

    /** Reads a file of a server. */
    public static Descriptor read(Path file) throws IOException {
        return read(file, Files.readAllBytes(file));
    }

    /** Reads content as that of a server's file. */
    public static Descriptor read(Path file, byte[] content) {
        return new Descriptor("", file.toString(), parse(file.toString(), content), true);
    }

    /** Creates a file that the application does not have. */
    public static Descriptor create(String archive, String name, String xml) {
        return new Descriptor(archive, name, parse(name, xml.getBytes(UTF_8)), false);
    }

    /** Returns the new content of a file, or fails if it does not parse. */
    public static byte[] checked(String label, byte[] content) {
        parse(content, cause -> unwritten(label, cause));
        return content;
    }

    private static String unwritten(String label, String cause) {
        return "nothing was changed, because the new %s%s; check the unusual markup of the original"
                .formatted(label, cause);
    }

    private static Document parse(String label, byte[] bytes) {
        return parse(bytes, cause -> label + cause + "; correct the file");
    }

    private static Document parse(byte[] bytes, UnaryOperator<String> refusal) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            // Old descriptors name a DTD. It is not read, and an external entity is an error.
            factory.setFeature(
                    "http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute("jdk.xml.maxElementDepth", "100");
            factory.setAttribute("jdk.xml.totalEntitySizeLimit", "1000000");
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            builder.setEntityResolver(
                    (publicId, systemId) -> {
                        throw new SAXException("external entities are not read");
                    });
            return builder.parse(new ByteArrayInputStream(bytes));
        } catch (SAXException | IOException e) {
            String line = e instanceof SAXParseException at ? ", line " + at.getLineNumber() : "";
            throw CommandFailure.wrongUse(
                    refusal.apply(line + " cannot be read as XML (" + e.getMessage() + ")"));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the path of the archive that has the file: empty, or with a slash at its end. */
    String archive() {
        return archive;
    }

    /** Returns the path within the file's own archive. */
    public String name() {
        return name;
    }

    /** Returns the path from the root of the application. */
    public String path() {
        return archive + name;
    }

    /** Returns whether the application has a file of this path. */
    public boolean isOriginal() {
        return original;
    }

    /** Returns whether this is the {@code web-fragment.xml} of a library. */
    public boolean isFragment() {
        return name.endsWith("/web-fragment.xml");
    }

    public XmlElement root() {
        return new XmlElement(this, document.getDocumentElement());
    }

    boolean isChanged() {
        return changed;
    }

    void markChanged() {
        changed = true;
    }

    /** Returns whether this standard descriptor tells the server to ignore annotations. */
    boolean isComplete() {
        XmlElement root = root();
        String version = root.attribute("version");
        boolean beforeAnnotations =
                (document.getDoctype() != null && document.getDoctype().getPublicId() != null)
                        || (version.matches("2\\.[0-4]") && !root.tag().equals("web-fragment"));
        return beforeAnnotations || root.attribute("metadata-complete").matches("true|1");
    }

    /** Moves a standard descriptor of Java EE to a version that has all elements of today. */
    public void upgrade(String version) {
        Element root = document.getDocumentElement();
        if (JAKARTA.equals(root.getNamespaceURI())) {
            return;
        }
        if (isComplete()) {
            root.setAttribute("metadata-complete", "true");
        }
        root.setAttribute("version", version);
        root.removeAttribute("xmlns");
        root.removeAttributeNS(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "schemaLocation");
        NodeList all = document.getElementsByTagName("*");
        for (int i = all.getLength() - 1; i >= 0; i--) {
            document.renameNode(all.item(i), JAKARTA, all.item(i).getLocalName());
        }
    }

    /** Returns the present content in UTF-8, with the comments around the root. */
    public byte[] bytes() {
        try {
            Transformer writer = TransformerFactory.newDefaultInstance().newTransformer();
            writer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter text = new StringWriter();
            text.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
            for (Node node = document.getFirstChild(); node != null; node = node.getNextSibling()) {
                if (node instanceof Element || node instanceof Comment) {
                    writer.transform(new DOMSource(node), new StreamResult(text));
                    text.append('\n');
                }
            }
            return checked(path(), text.toString().getBytes(UTF_8));
        } catch (TransformerException e) {
            throw CommandFailure.wrongUse(
                    unwritten(path(), " cannot be written as XML (" + e.getMessage() + ")"));
        }
    }
}
