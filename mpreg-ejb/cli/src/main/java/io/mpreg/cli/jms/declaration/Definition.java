package io.mpreg.cli.jms.declaration;

import io.mpreg.cli.jms.archive.XmlElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A destination or connection factory that the application defines.
 *
 * @param settings the values, by the names that they have in the annotation
 * @param elements its definitions in descriptors
 */
public record Definition(
        Scope scope,
        JndiName name,
        String place,
        Map<String, String> settings,
        Map<String, String> properties,
        List<XmlElement> elements) {

    /** The settings of both annotations. */
    static final List<String> SETTINGS =
            List.of(
                    "interfaceName",
                    "resourceAdapter",
                    "destinationName",
                    "user",
                    "password",
                    "clientId",
                    "transactional",
                    "maxPoolSize",
                    "minPoolSize");

    Definition(Scope scope, JndiName name, String place) {
        this(scope, name, place, new LinkedHashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
    }

    /** Returns the tag of a setting in a descriptor. */
    public static String tag(String setting) {
        return setting.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Adds a setting; earlier ones win. */
    void set(String setting, String value) {
        if (!value.isEmpty()) {
            settings.putIfAbsent(setting, value);
        }
    }

    public String setting(String setting) {
        return settings.getOrDefault(setting, "");
    }

    /** Returns whether this is an entry of WildFly's {@code *-jms.xml}. */
    public boolean isOfBrokerFile() {
        return elements.stream().anyMatch(element -> element.tag().matches("jms-(queue|topic)"));
    }
}
