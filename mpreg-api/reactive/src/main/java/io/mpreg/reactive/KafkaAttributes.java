package io.mpreg.reactive;

import java.util.Map;
import java.util.Optional;

/** The remedies for the attributes of the servers' Kafka connectors. */
final class KafkaAttributes {
    private static final Map<String, String> REMEDIES =
            Map.of(
                    "(key|value)deserializer",
                            "remove it, since JSON-B converts the payloads. Keep group.id, or set durable, so that the channel misses nothing while it is down",
                    "(key|value)serializer",
                            "remove it, since JSON-B converts the payloads. Set topic if the readers have one",
                    "bootstrapservers|clientid|securityprotocol|sasl.*|ssl.*",
                            "remove it. For a remote node, set mpreg.client.url",
                    "autooffsetreset",
                            "remove it. A group gets all messages since its first start; for older ones, read a stream with from=first",
                    "topics|pattern", "use topic, with commas or the wildcards * and #",
                    "acks|retries|enableidempotence|waitforwritecompletion",
                            "use guarantee, and mpreg.queue.replicas on the nodes",
                    "maxpollrecords|unackedlimit", "use prefetch",
                    "enableautocommit|commitstrategy|fastack|autocommit.*",
                            "remove it, since each message is acknowledged by itself",
                    "key|partitions?", "for an order by key, send a payload with an ordering key",
                    "deadletterqueue.*",
                            "use failure-strategy=dead-letter; each queue keeps its own dead letters");

    private KafkaAttributes() {}

    /** Returns the remedy for a name in lower case, without punctuation. */
    static Optional<String> remedy(String name) {
        return REMEDIES.entrySet().stream()
                .filter(one -> name.matches(one.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
    }
}
