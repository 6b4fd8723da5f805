package io.mpreg.test;

import io.mpreg.api.MpregConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A unit of a {@code persistence.xml}, with the JNDI name of its data source. */
record DeclaredUnit(String name, String dataSource) {
    private static final String FILE = "META-INF/persistence.xml";

    /**
     * Returns the unit that an injection point names.
     *
     * @param name empty for the only one
     */
    static DeclaredUnit find(ClassLoader loader, String name) {
        List<DeclaredUnit> all = new ArrayList<>();
        try {
            for (URL file : Collections.list(loader.getResources(FILE))) {
                read(file, all);
            }
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw MpregConfigException.of(List.of(FILE + " cannot be read: " + e.getMessage()));
        }
        List<String> names = all.stream().map(DeclaredUnit::name).distinct().toList();
        // The first on the class path wins, so a test's own file replaces the application's.
        return all.stream()
                .filter(unit -> name.isEmpty() ? names.size() == 1 : unit.name.equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                MpregConfigException.of(
                                        List.of(
                                                "a bean injects the persistence unit '%s', but %s has %s"
                                                        .formatted(name, FILE, names))));
    }

    private static void read(URL file, List<DeclaredUnit> into)
            throws IOException, ParserConfigurationException, SAXException {
        DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
        parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        try (InputStream content = file.openStream()) {
            NodeList units =
                    parsers.newDocumentBuilder()
                            .parse(content)
                            .getElementsByTagNameNS("*", "persistence-unit");
            for (int i = 0; i < units.getLength(); i++) {
                Element unit = (Element) units.item(i);
                NodeList source = unit.getElementsByTagNameNS("*", "jta-data-source");
                into.add(
                        new DeclaredUnit(
                                unit.getAttribute("name"),
                                source.getLength() == 0
                                        ? "java:comp/DefaultDataSource"
                                        : source.item(0).getTextContent().strip()));
            }
        }
    }
}
