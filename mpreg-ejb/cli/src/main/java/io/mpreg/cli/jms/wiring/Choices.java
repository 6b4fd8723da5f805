package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.declaration.JndiName;
import java.util.Map;
import java.util.Set;

/**
 * The user's additions to what the application declares.
 *
 * @param destinations the JNDI name that each bean listens to
 * @param defined the names that something else provides
 * @param objectFilter empty to derive it from the application
 */
public record Choices(
        Map<JndiName, Resource> resources,
        Map<String, String> destinations,
        Set<JndiName> defined,
        String objectFilter) {
    Choices withResources(Map<JndiName, Resource> others) {
        return new Choices(others, destinations, defined, objectFilter);
    }
}
