package io.mpreg.bench.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** A topic of Kafka with one partition. Pages are a consumer to which the partition is assigned. */
final class KafkaTopic implements MeasuredStream {
    private static final String BYTES = "org.apache.kafka.common.serialization.ByteArray";
    static final Duration POLL = Duration.ofMillis(100);

    /** Leaves the size of a socket's buffer to the operating system, as the other clients do. */
    private static final int SYSTEM_BUFFER = -1;

    private static final Map<String, Object> PRODUCER =
            Map.of(
                    "key.serializer",
                    BYTES + "Serializer",
                    "value.serializer",
                    BYTES + "Serializer",
                    "acks",
                    "all",
                    "batch.size",
                    256 << 10,
                    "linger.ms",
                    1,
                    "send.buffer.bytes",
                    SYSTEM_BUFFER);

    private static final Map<String, Object> CONSUMER =
            Map.of(
                    "key.deserializer",
                    BYTES + "Deserializer",
                    "value.deserializer",
                    BYTES + "Deserializer",
                    "auto.offset.reset",
                    "earliest",
                    "max.poll.records",
                    4096,
                    "receive.buffer.bytes",
                    SYSTEM_BUFFER);

    private final KafkaClasses kafka;
    private final String name;
    private final AutoCloseable producer;
    private final Class<?> callbackType;
    private final Method send;
    private final Kind kind;
    private final List<Object> messages = new ArrayList<>();
    private final Map<Confirmation, Object> callbacks = new HashMap<>();

    private int next;

    enum Kind {
        PLAIN,
        /** Each batch is forced before it is confirmed. */
        FORCED,
        /** Its groups are share groups. */
        SHARE,
        /** Its records have keys and a header. */
        KEYED
    }

    KafkaTopic(KafkaClasses kafka, String name, Kind kind, Sizes sizes) throws Exception {
        this.kind = kind;
        this.kafka = kafka;
        this.name = name;
        kafka.createTopic(
                name,
                Map.of(
                        "flush.messages", Long.toString(kind == Kind.FORCED ? 1 : Long.MAX_VALUE),
                        "retention.bytes", Long.toString(sizes.retainBytes()),
                        "segment.bytes", Integer.toString(FILE_BYTES)));
        Class<?> records = kafka.type("clients.producer.ProducerRecord");
        prepare(records, new byte[sizes.bytes()]);
        callbackType = kafka.type("clients.producer.Callback");
        producer = kafka.client("clients.producer.KafkaProducer", PRODUCER);
        send = producer.getClass().getMethod("send", records, callbackType);
    }

    private void prepare(Class<?> records, byte[] payload) throws ReflectiveOperationException {
        Constructor<?> create = records.getConstructor(String.class, Object.class, Object.class);
        if (kind != Kind.KEYED) {
            messages.add(create.newInstance(name, null, payload));
            return;
        }
        Method headers = records.getMethod("headers");
        Method add = headers.getReturnType().getMethod("add", String.class, byte[].class);
        for (int i = 0; i < KEYS; i++) {
            Object message = create.newInstance(name, ("key-" + i).getBytes(UTF_8), payload);
            add.invoke(headers.invoke(message), HEADER.getKey(), HEADER.getValue().getBytes(UTF_8));
            messages.add(message);
        }
    }

    @Override
    public void send(Confirmation confirmation) throws ReflectiveOperationException {
        next = (next + 1) % messages.size();
        send.invoke(
                producer,
                messages.get(next),
                callbacks.computeIfAbsent(confirmation, this::callback));
    }

    private Object callback(Confirmation confirmation) {
        return Proxy.newProxyInstance(
                kafka.loader(),
                new Class<?>[] {callbackType},
                (self, onCompletion, metadataAndFailure) -> {
                    if (metadataAndFailure[1] instanceof Exception failure) {
                        confirmation.failed(failure);
                    } else {
                        confirmation.confirmed();
                    }
                    return null;
                });
    }

    @Override
    public AutoCloseable group(String group, IntConsumer arrived) throws Exception {
        if (kind == Kind.SHARE) {
            return KafkaShareGroup.start(kafka, name, name + "-" + group, CONSUMER, arrived);
        }
        Map<String, Object> settings = new HashMap<>(CONSUMER);
        settings.put("group.id", name + "-" + group);
        return poll(settings, "subscribe", name, arrived);
    }

    @Override
    public AutoCloseable pages(IntConsumer arrived) throws ReflectiveOperationException {
        Object partition =
                kafka.type("common.TopicPartition")
                        .getConstructor(String.class, int.class)
                        .newInstance(name, 0);
        return poll(CONSUMER, "assign", partition, arrived);
    }

    private ReaderThread poll(
            Map<String, Object> settings, String attach, Object source, IntConsumer arrived) {
        return new ReaderThread(
                wanted -> {
                    try (AutoCloseable consumer =
                            kafka.client("clients.consumer.KafkaConsumer", settings)) {
                        Class<?> type = consumer.getClass();
                        type.getMethod(attach, Collection.class).invoke(consumer, List.of(source));
                        Method poll = type.getMethod("poll", Duration.class);
                        Method count = poll.getReturnType().getMethod("count");
                        while (wanted.getAsBoolean()) {
                            arrived.accept((Integer) count.invoke(poll.invoke(consumer, POLL)));
                        }
                    }
                });
    }

    @Override
    public void close() throws Exception {
        producer.close();
    }
}
