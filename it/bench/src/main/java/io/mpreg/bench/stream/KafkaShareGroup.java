package io.mpreg.bench.stream;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** A share group of Kafka, whose consumer acknowledges each record, as that of MPREG does. */
final class KafkaShareGroup {

    private KafkaShareGroup() {}

    /** Starts the consumer of a new group at the oldest record. */
    static ReaderThread start(
            KafkaClasses kafka,
            String topic,
            String group,
            Map<String, Object> consumer,
            IntConsumer arrived)
            throws Exception {
        kafka.configureGroup(group, "share.auto.offset.reset", "earliest");
        Map<String, Object> settings = new HashMap<>(consumer);
        settings.remove("auto.offset.reset");
        settings.putAll(Map.of("group.id", group, "share.acknowledgement.mode", "explicit"));
        return new ReaderThread(
                wanted -> {
                    try (AutoCloseable client =
                            kafka.client("clients.consumer.KafkaShareConsumer", settings)) {
                        Class<?> type = client.getClass();
                        type.getMethod("subscribe", Collection.class)
                                .invoke(client, List.of(topic));
                        Method poll = type.getMethod("poll", Duration.class);
                        Method acknowledge =
                                type.getMethod(
                                        "acknowledge",
                                        kafka.type("clients.consumer.ConsumerRecord"));
                        while (wanted.getAsBoolean()) {
                            int count = 0;
                            for (Object one : (Iterable<?>) poll.invoke(client, KafkaTopic.POLL)) {
                                acknowledge.invoke(client, one);
                                count++;
                            }
                            arrived.accept(count);
                        }
                    }
                });
    }
}
