package io.mpreg.jms.jndi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;

/**
 * The names of a {@code jndi.properties}, with the keys of Artemis and ActiveMQ, and WildFly's
 * usual names. Immutable.
 */
final class Bindings {
    private static final Pattern DESTINATION =
            Pattern.compile(
                    "(?:java:/?(?:jboss/exported/)?)?/?(?:(?:jms/)?(queue|topic)s?|dynamic(Queue|Topic)s)/(.+)");
    private static final String OPTION = "mpreg.";

    private final Map<String, String> keys = new TreeMap<>();

    Bindings(Map<?, ?> environment) {
        environment.forEach(
                (key, value) ->
                        keys.put(
                                String.valueOf(key),
                                value instanceof char[] secret
                                        ? new String(secret)
                                        : String.valueOf(value)));
    }

    private Optional<String> text(String key) {
        return Optional.ofNullable(keys.get(key))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    Object find(String name) throws NamingException {
        Optional<Object> defined =
                text("queue." + name)
                        .<Object>map(MpregQueue::new)
                        .or(() -> text("topic." + name).map(MpregTopic::new));
        if (defined.isPresent()) {
            return defined.get();
        }
        if (keys.containsKey("connectionFactory." + name)
                || name.endsWith("ConnectionFactory")
                || List.of(text("connectionFactoryNames").orElse("").split("\\s*,\\s*", -1))
                        .contains(name)) {
            return factory(name);
        }
        Matcher usual = DESTINATION.matcher(name);
        if (!usual.matches()) {
            throw new NameNotFoundException(
                    ErrorCode.NOT_FOUND.id()
                            + ": '"
                            + name
                            + "' is not defined; add it to jndi.properties after queue., topic. or connectionFactory.");
        }
        return "queue".equals(usual.group(1)) || "Queue".equals(usual.group(2))
                ? new MpregQueue(usual.group(3))
                : new MpregTopic(usual.group(3));
    }

    private MpregConnectionFactory factory(String name) throws NamingException {
        String key =
                text("connectionFactory." + name).isPresent()
                        ? "connectionFactory." + name
                        : Context.PROVIDER_URL;
        try {
            MpregConnectionFactory factory =
                    new MpregConnectionFactory(
                            text(key)
                                    .orElseThrow(
                                            () ->
                                                    new IllegalArgumentException(
                                                            "it is missing; give a URL such as ws://localhost:9080/mpreg/ws")));
            for (String option : keys.keySet()) {
                if (option.startsWith(OPTION) && text(option).isPresent()) {
                    key = option;
                    factory = with(factory, option.substring(OPTION.length()), text(option).get());
                }
            }
            Optional<String> user = text(Context.SECURITY_PRINCIPAL).or(() -> text("userName"));
            return user.isEmpty()
                    ? factory
                    : factory.user(
                            user.get(),
                            keys.getOrDefault(
                                    Context.SECURITY_CREDENTIALS,
                                    keys.getOrDefault("password", "")));
        } catch (MpregException | IllegalArgumentException e) {
            NamingException refusal =
                    new ConfigurationException(
                            ErrorCode.BAD_REQUEST.id() + ": " + key + ": " + e.getMessage());
            refusal.initCause(e);
            throw refusal;
        }
    }

    /* Programs pass all system properties, among which are MPREG's keys with further dots. */
    private static MpregConnectionFactory with(
            MpregConnectionFactory factory, String option, String value) {
        return switch (option) {
            case "clientId" -> factory.clientId(value);
            case "prefetch" -> factory.prefetch(Integer.parseInt(value));
            case "objectFilter" -> factory.objectFilter(value);
            case "createQueues" -> {
                if (!value.matches("(?i)true|false")) {
                    throw new IllegalArgumentException("it must be true or false");
                }
                yield factory.createQueues(Boolean.parseBoolean(value));
            }
            default -> {
                if (!option.contains(".")) {
                    throw new IllegalArgumentException(
                            "it is unknown; the options are clientId, prefetch, objectFilter and createQueues");
                }
                yield factory;
            }
        };
    }
}
