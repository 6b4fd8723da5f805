package io.mpreg.faults.load;

import io.mpreg.wire.Fields;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Something that gets its own copy of a message.
 *
 * @param name the queue, the durable name or the function
 * @param part the consumer group, which is empty for the default one; the id of the addressee; or
 *     the topic of the durable name or function
 * @param replicated whether its messages survive the loss of a disk
 */
public record Receiver(Kind kind, String name, String part, boolean replicated) {

    /** The way in which a receiver gets messages. */
    public enum Kind {
        GROUP,
        /** A group of a stream that gets its messages again after each seek. */
        SOUGHT_GROUP,
        ADDRESSEE,
        DURABLE,
        FUNCTION
    }

    /** Returns the default group of a queue. */
    public static Receiver queue(String queue, int replicas) {
        return group(queue, "", replicas);
    }

    public static Receiver group(String queue, String group, int replicas) {
        return new Receiver(Kind.GROUP, queue, group, replicas > 1);
    }

    /** Returns a consumer of broadcasts with a fixed id. */
    public static Receiver addressee(String queue, String id, int replicas) {
        return new Receiver(Kind.ADDRESSEE, queue, id, replicas > 1);
    }

    /** Returns a persistent durable name. */
    public static Receiver durable(String name, String topic, int replicas) {
        return new Receiver(Kind.DURABLE, name, topic, replicas > 1);
    }

    /** Returns a function by topic. */
    static Receiver function(String name, String topic) {
        return new Receiver(Kind.FUNCTION, name, topic, false);
    }

    /** Returns the fields with which a function is registered. */
    Map<String, Object> registration() {
        return Map.of("function", name, "topics", List.of(part));
    }

    /** Returns the fields with which a durable name is subscribed to. */
    Map<String, Object> subscription() {
        return Map.of("patterns", List.of(part), "durable", name, "persistent", true);
    }

    /** Returns the receiver's name in an audit. */
    public String label() {
        if (kind == Kind.DURABLE) {
            return "durable name " + name;
        }
        return part.isEmpty() ? name : name + "/" + part;
    }

    /** Returns the name under which a delivery counts: a seek makes a group a new receiver. */
    String label(Fields delivery) {
        return kind == Kind.SOUGHT_GROUP
                ? label() + " in epoch " + delivery.whole("epoch")
                : label();
    }

    public static List<String> labels(Collection<Receiver> receivers) {
        return receivers.stream().map(Receiver::label).toList();
    }
}
