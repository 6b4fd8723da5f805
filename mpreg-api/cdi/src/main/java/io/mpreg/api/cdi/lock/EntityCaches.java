package io.mpreg.api.cdi.lock;

import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.spi.ServerRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The shared caches of JPA, which make a lock useless: a locked method reads an entity from its own
 * server's cache, and overwrites what another server has committed. EclipseLink, the provider of
 * Open Liberty, has one by default.
 */
final class EntityCaches {

    private static final System.Logger LOG = System.getLogger(EntityCaches.class.getName());

    private static final String UNITS = "META-INF/persistence.xml";
    private static final String MODE = "shared-cache-mode";

    private EntityCaches() {}

    /** Returns a warning for each unit with a cache that a locked method may read from. */
    static List<String> warnings(Collection<Method> locked) {
        Map<String, Set<String>> byUnit = new TreeMap<>();
        Map<ClassLoader, List<String>> known = new HashMap<>();
        for (Method method : locked) {
            Class<?> bean = method.getDeclaringClass();
            ClassLoader loader =
                    Objects.requireNonNullElse(bean.getClassLoader(), Application.contextLoader());
            List<String> units = known.computeIfAbsent(loader, EntityCaches::cachingUnits);
            if (!units.isEmpty() && !LockingReads.byJpa(method)) {
                units.forEach(
                        unit ->
                                byUnit.computeIfAbsent(unit, none -> new TreeSet<>())
                                        .add(DefinitionErrors.name(method)));
            }
        }
        return byUnit.entrySet().stream()
                .map(
                        one ->
                                "@MpregLocked on %s does not protect the entities of persistence unit '%s': they may come from this server's shared cache, so an update of another server is lost. Read them with LockModeType.PESSIMISTIC_WRITE, or set <shared-cache-mode>NONE</shared-cache-mode> (docs/how-to/locks.md)"
                                        .formatted(String.join(", ", one.getValue()), one.getKey()))
                .toList();
    }

    private static List<String> cachingUnits(ClassLoader loader) {
        List<String> units = new ArrayList<>();
        try {
            for (URL file : Collections.list(loader.getResources(UNITS))) {
                URLConnection connection = file.openConnection();
                // A cached archive would stay open after the application has gone.
                connection.setUseCaches(false);
                try (InputStream in = connection.getInputStream()) {
                    units.addAll(cachingUnits(in, ServerRuntime.isLiberty()));
                }
            }
        } catch (IOException | XMLStreamException e) {
            // The server reports that.
            LOG.log(System.Logger.Level.DEBUG, UNITS + " cannot be read", e);
        }
        return units;
    }

    /**
     * Returns the names of the units in a file that cache every entity unless it says otherwise.
     *
     * @param eclipseLink whether that is the provider of a unit that names none
     */
    static List<String> cachingUnits(InputStream file, boolean eclipseLink)
            throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XMLStreamReader in = factory.createXMLStreamReader(file);
        List<String> units = new ArrayList<>();
        Map<String, String> unit = new HashMap<>();
        while (in.hasNext()) {
            int event = in.next();
            if (event == XMLStreamReader.START_ELEMENT) {
                String element = in.getLocalName();
                switch (element) {
                    case "persistence-unit" -> {
                        unit.clear();
                        unit.put("name", attribute(in, "name"));
                    }
                    case "provider", MODE -> unit.put(element, in.getElementText().strip());
                    case "property" -> unit.put(attribute(in, "name"), attribute(in, "value"));
                    default -> {}
                }
            } else if (event == XMLStreamReader.END_ELEMENT
                    && in.getLocalName().equals("persistence-unit")
                    && caches(unit, eclipseLink)) {
                units.add(unit.getOrDefault("name", ""));
            }
        }
        return units;
    }

    private static String attribute(XMLStreamReader in, String name) {
        return Objects.requireNonNullElse(in.getAttributeValue(null, name), "").strip();
    }

    private static boolean caches(Map<String, String> unit, boolean eclipseLinkByDefault) {
        String mode =
                unit.getOrDefault(
                                "jakarta.persistence.sharedCache.mode", unit.getOrDefault(MODE, ""))
                        .toUpperCase(Locale.ROOT);
        String provider = unit.getOrDefault("provider", "");
        boolean eclipseLink =
                provider.isEmpty() ? eclipseLinkByDefault : provider.contains("eclipse");
        String onByDefault =
                unit.getOrDefault(
                        eclipseLink
                                ? "eclipselink.cache.shared.default"
                                : "hibernate.cache.use_second_level_cache",
                        "true");
        return !onByDefault.equalsIgnoreCase("false")
                && switch (mode) {
                    case "ALL", "DISABLE_SELECTIVE" -> true;
                    case "NONE", "ENABLE_SELECTIVE" -> false;
                    default -> eclipseLink;
                };
    }
}
