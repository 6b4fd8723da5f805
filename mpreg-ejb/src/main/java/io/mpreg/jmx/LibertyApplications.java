package io.mpreg.jmx;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * The applications of an Open Liberty server, as its configuration files declare them. A location
 * with a variable other than the server's folders is passed over.
 *
 * <p><b>Threads.</b> For one thread.
 */
final class LibertyApplications {

    private static final Set<String> ELEMENTS =
            Set.of("application", "webApplication", "enterpriseApplication", "ejbApplication");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]+)}");

    private final Path server;
    private final Function<String, Optional<String>> variables;
    private final Set<Path> files = new HashSet<>();
    private final List<Element> elements = new ArrayList<>();

    /**
     * Reads the configuration.
     *
     * @param server the folder of {@code server.xml}
     */
    LibertyApplications(Path server, Function<String, Optional<String>> variables)
            throws IOException {
        this.server = server;
        this.variables = variables;
        read(server.resolve("server.xml"));
        read(server.resolve("configDropins/defaults"));
        read(server.resolve("configDropins/overrides"));
    }

    /** Returns the archives and folders of the applications that have no shared library at all. */
    List<Path> withoutLibrary() throws IOException {
        if (hasGlobalLibrary()) {
            return List.of();
        }
        List<Path> found = new ArrayList<>(list(server.resolve("dropins")));
        List<Element> applications =
                elements.stream().filter(any -> ELEMENTS.contains(any.getTagName())).toList();
        for (Element application : applications) {
            // Elements with the same id are merged.
            String id = application.getAttribute("id");
            if (applications.stream()
                    .filter(
                            any ->
                                    any.equals(application)
                                            || (!id.isEmpty() && id.equals(any.getAttribute("id"))))
                    .noneMatch(LibertyApplications::hasLibrary)) {
                Stream.of("apps/", "${shared.app.dir}/", "")
                        .flatMap(folder -> locate(server, folder, application).stream())
                        .findFirst()
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static boolean hasLibrary(Element application) {
        return application.hasAttribute("classloaderRef")
                || children(application).stream()
                        .filter(child -> child.getTagName().equals("classloader"))
                        .anyMatch(
                                loader ->
                                        loader.hasAttribute("commonLibraryRef")
                                                || loader.hasAttribute("privateLibraryRef")
                                                || !children(loader).isEmpty());
    }

    private boolean hasGlobalLibrary() throws IOException {
        return !list(server.resolve("lib/global")).isEmpty()
                || !list(Path.of(expand("${shared.config.dir}/lib/global"))).isEmpty()
                || elements.stream()
                        .anyMatch(
                                any ->
                                        any.getTagName().equals("library")
                                                && any.getAttribute("id").equals("global"));
    }

    private void read(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            for (Path file : list(path)) {
                if (Files.isRegularFile(file) && file.toString().endsWith(".xml")) {
                    read(file);
                }
            }
        } else if (Files.exists(path) && files.add(path.toRealPath())) {
            for (Element element : children(parse(path))) {
                elements.add(element);
                Optional<Path> included =
                        element.getTagName().equals("include")
                                ? locate(path.resolveSibling("."), "", element)
                                        .or(() -> locate(server, "", element))
                                : Optional.empty();
                if (included.isPresent()) {
                    read(included.get());
                }
            }
        }
    }

    /** Returns the location of an element if it exists. */
    private Optional<Path> locate(Path base, String folder, Element element) {
        String location = expand(element.getAttribute("location"));
        try {
            return Optional.of(base.resolve(expand(folder)).resolve(location))
                    .filter(path -> !location.isEmpty() && Files.exists(path));
        } catch (InvalidPathException url) {
            return Optional.empty();
        }
    }

    private String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(
                        name ->
                                Matcher.quoteReplacement(
                                        variables.apply(name.group(1)).orElse(name.group())));
    }

    private static Element parse(Path file) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            // The server reports a malformed file itself.
            parser.setErrorHandler(new DefaultHandler());
            return parser.parse(file.toFile()).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    private static List<Element> children(Element parent) {
        NodeList nodes = parent.getChildNodes();
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(Element.class::isInstance)
                .map(Element.class::cast)
                .toList();
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }
}
