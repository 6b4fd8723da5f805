package io.mpreg.it.contract.faults;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A subscription, a consumer and a function of one client. */
final class Registered {

    private final String name;
    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private final Set<String> consumed = ConcurrentHashMap.newKeySet();
    private int round;

    Registered(MpregClient client, String name) {
        this.name = name;
        client.topics().subscribe(name + ".topic", String.class, m -> heard.add(m.body()));
        client.queues().create(QueueSpec.named(name + "-queue"));
        client.queues()
                .consume(
                        name + "-queue",
                        String.class,
                        delivery -> {
                            consumed.add(delivery.body());
                            delivery.ack();
                        });
        client.rpc()
                .register(
                        FunctionSpec.named(name + ".twice"),
                        call -> requireNonNull(call.<Integer>arg(0, Integer.class)) * 2);
    }

    void assertWorks(MpregClient other) {
        String text = name + ++round;
        assertThat(other.topics().publish(name + ".topic", text).matched()).isEqualTo(1);
        other.queues().send(name + "-queue", QueueMessage.of(text));
        assertThat(other.rpc().call(name + ".twice", 21).as(Integer.class)).isEqualTo(42);
        await().atMost(FaultIT.LIMIT)
                .untilAsserted(
                        () -> {
                            assertThat(heard).contains(text);
                            assertThat(consumed).contains(text);
                        });
    }
}
