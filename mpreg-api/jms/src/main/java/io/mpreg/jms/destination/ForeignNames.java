package io.mpreg.jms.destination;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The names of destinations that have a special meaning on other brokers. Here they are literal.
 */
final class ForeignNames {
    private record Form(Predicate<String> test, String meaning) {}

    private static final Set<String> ERROR_QUEUES =
            Set.of("DLQ", "ExpiryQueue", "ActiveMQ.DLQ", "_SYSTEM.Exception.Destination");

    private static final List<Form> OF_BOTH =
            List.of(
                    new Form(
                            name -> name.startsWith("queue://") || name.startsWith("topic://"),
                            "a URI of ActiveMQ or Liberty; give the name alone"),
                    new Form(
                            name -> name.contains("?") && name.contains("="),
                            "a destination with options; configure the queue or the factory"),
                    new Form(
                            name -> name.contains(","),
                            "a composite destination of ActiveMQ; use each of them, or bind queues to a topic"),
                    new Form(
                            name -> name.contains("::"),
                            "a fully qualified queue of Artemis; name the queue, and bind it to the topic"),
                    new Form(
                            name -> name.startsWith("jms.queue.") || name.startsWith("jms.topic."),
                            "a name with Artemis' prefix; use the same spelling in all clients"),
                    new Form(
                            name ->
                                    name.startsWith("ActiveMQ.Advisory.")
                                            || name.startsWith("activemq."),
                            "a destination for the broker's management; use MPREG's events or REST"));

    private static final List<Form> OF_QUEUES =
            List.of(
                    new Form(
                            name ->
                                    name.startsWith("VirtualTopicConsumers.")
                                            || (name.startsWith("Consumer.")
                                                    && name.contains(".VirtualTopic.")),
                            "the queue of a virtual topic of ActiveMQ; bind it to that topic"),
                    new Form(
                            name ->
                                    name.contains("*")
                                            || name.endsWith("#")
                                            || name.endsWith(">")
                                            || name.contains(".>"),
                            "a wildcard; consume from each queue"),
                    new Form(
                            ERROR_QUEUES::contains,
                            "the broker's queue for failed messages; each queue keeps its own dead letters"));

    private static final List<Form> OF_TOPICS =
            List.of(
                    new Form(
                            name -> name.equals(">") || name.contains(".>") || name.endsWith("/>"),
                            "a wildcard of ActiveMQ; write # for >"),
                    new Form(
                            name ->
                                    name.contains("//")
                                            || name.contains("/*")
                                            || name.contains("*/")
                                            || name.endsWith("/#")
                                            || name.contains("/+"),
                            "a wildcard between slashes, as in Liberty; separate the segments with dots, and use * or #"));

    private ForeignNames() {}

    /** Returns the meaning that a name has elsewhere, with a remedy. */
    static Optional<String> meaning(String name, boolean topic) {
        return first(OF_BOTH, name).or(() -> first(topic ? OF_TOPICS : OF_QUEUES, name));
    }

    private static Optional<String> first(List<Form> forms, String name) {
        for (Form form : forms) {
            if (form.test.test(name)) {
                return Optional.of(form.meaning);
            }
        }
        return Optional.empty();
    }
}
