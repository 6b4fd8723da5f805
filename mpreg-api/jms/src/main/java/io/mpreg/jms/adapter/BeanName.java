package io.mpreg.jms.adapter;

import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The place of a message-driven bean, in the same words on both servers.
 *
 * @param application empty if the server does not tell it
 * @param module empty for a module that is deployed alone
 * @param type the name of its class, because WildFly does not tell that of the bean
 */
record BeanName(String application, String module, String type) {

    /** The name of the class loader on WildFly. */
    private static final Pattern LOADER =
            Pattern.compile("deployment\\.(.+?)\\.(?:[ew]ar|jar)(?:\\.(.+?)(?:\\.[jw]ar)?)?");

    /** The name of the activation on Open Liberty. */
    private static final Pattern ACTIVATION =
            Pattern.compile("([^#]+?)(?:\\.(?:[ew]ar|jar))?#([^#]+?)(?:\\.[jw]ar)?#.*");

    private static final Pattern VERSION = Pattern.compile("[-_]v?\\d+\\.\\d+.*");

    static BeanName of(MessageEndpointFactory endpoints) {
        Class<?> type = endpoints.getEndpointClass();
        return Stream.of(
                        LOADER.matcher(String.valueOf(type.getClassLoader().getName())),
                        ACTIVATION.matcher(String.valueOf(endpoints.getActivationName())))
                .filter(Matcher::matches)
                .map(
                        name ->
                                new BeanName(
                                        name.group(1),
                                        Objects.requireNonNullElse(name.group(2), ""),
                                        type.getName()))
                .findFirst()
                .orElseGet(() -> new BeanName("", "", type.getName()));
    }

    /**
     * Returns the default name of its subscription, which a new version of its archive keeps. The
     * simple name of the class leads, because the name of a queue keeps only the start of a long
     * one.
     */
    String subscription() {
        return Stream.of(
                        type.substring(type.lastIndexOf('.') + 1),
                        withoutVersion(application),
                        withoutVersion(module),
                        type)
                .filter(part -> !part.isEmpty())
                .distinct()
                .collect(Collectors.joining("/"));
    }

    private static String withoutVersion(String archive) {
        return VERSION.matcher(archive).replaceFirst("");
    }
}
