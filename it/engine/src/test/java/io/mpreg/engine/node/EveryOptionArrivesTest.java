package io.mpreg.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each option that the client API has reaches the systems of the node over a connection, or is
 * refused by its name.
 */
@Tag("slow")
class EveryOptionArrivesTest {

    /** Options that the client library carries out itself. */
    private static final Set<String> IN_THE_CLIENT =
            Set.of(
                    "QueueMessage.transactions",
                    "Publication.transactions",
                    "RpcRequest.transactions",
                    "ConsumerSpec.autoAck",
                    "FunctionSpec.exported",
                    "SubscriptionSpec.credit");

    @TempDir static Path data;

    private static CallRecorder node;
    private static RemoteMpregClient client;

    @BeforeAll
    static void start() {
        node = new CallRecorder(data);
        client = node.connect();
        client.queues().create(QueueSpec.named("orders"));
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    @TestFactory
    Stream<DynamicTest> queues() {
        QueueMessage message = QueueMessage.of("text");
        return Stream.of(
                        each(QueueSpec.named("other"), (to, spec) -> to.queues().create(spec)),
                        each(
                                QueueBinding.of("orders", "orders.*"),
                                Map.of("queue", "orders", "patterns", List.of("a.#", "b.*")),
                                (to, binding) -> to.queues().bind(binding)),
                        each(message, (to, sent) -> to.queues().sendAsync("orders", sent)),
                        each(
                                ConsumerSpec.of("orders"),
                                Map.of("queue", "orders"),
                                (to, spec) ->
                                        to.queues()
                                                .consume(spec, String.class, delivery -> {})
                                                .close()),
                        each(
                                RedriveSpec.all(),
                                (to, spec) -> to.queues().redriveAsync("orders", spec)))
                .flatMap(tests -> tests);
    }

    @TestFactory
    Stream<DynamicTest> topics() {
        return Stream.concat(
                each(Publication.on("orders.new"), (to, one) -> to.topics().publishAsync(one)),
                each(
                        SubscriptionSpec.of("orders.*"),
                        (to, spec) ->
                                to.topics().subscribe(spec, String.class, message -> {}).close()));
    }

    @TestFactory
    Stream<DynamicTest> functions() {
        EventDependency event =
                EventDependency.on("paid", EventDependency.Type.PUBSUB_MESSAGE, "orders.paid");
        RpcRequest request = RpcRequest.of(Command.of("one", "mpreg.echo", "text"));
        FunctionSpec function =
                FunctionSpec.named("taxes")
                        .cacheable(new Cacheability(Duration.ofSeconds(5), Set.of(), Set.of()));
        return Stream.concat(
                each(
                        request,
                        Map.of(
                                "commands.after",
                                List.of(event),
                                "commands.conditions",
                                List.of(
                                        new EventDependency.Condition(
                                                "one.risk",
                                                EventDependency.Operator.EQUALS,
                                                "low")),
                                "commands.retry",
                                Optional.of(
                                        Retry.attempts(3)
                                                .backoff(Duration.ofSeconds(7))
                                                .on("Busy")),
                                "commands.compensation",
                                Optional.of(Compensation.of("undo", "text").kwarg("why", "other")),
                                "onEnd",
                                Optional.of(EndTarget.queue("orders"))),
                        (to, one) -> to.rpc().executeAsync(one)),
                each(
                        function,
                        Map.of("version", "2"),
                        (to, spec) -> to.rpc().register(spec, context -> "").close()));
    }

    @TestFactory
    Stream<DynamicTest> workflows() {
        return each(
                WorkflowQuery.all(),
                Map.of("after", Optional.of("1_r")),
                (to, query) -> to.rpc().workflows(query));
    }

    @TestFactory
    Stream<DynamicTest> caches() {
        return Stream.concat(
                each(RegionSpec.defaults(), (to, spec) -> to.cache("prices").configure(spec)),
                each(PutOptions.NONE, (to, put) -> to.cache("prices").put("key", "value", put)));
    }

    private static <T extends Record> Stream<DynamicTest> each(
            T base, BiConsumer<RemoteMpregClient, T> use) {
        return each(base, Map.of(), use);
    }

    private static <T extends Record> Stream<DynamicTest> each(
            T base, Map<String, ?> values, BiConsumer<RemoteMpregClient, T> use) {
        String name = base.getClass().getSimpleName() + ".";
        return Variation.of(base, values).stream()
                .filter(one -> !IN_THE_CLIENT.contains(name + one.path()))
                .map(one -> DynamicTest.dynamicTest(name + one.path(), () -> arrives(one, use)));
    }

    private static <T extends Record> void arrives(
            Variation<T> sent, BiConsumer<RemoteMpregClient, T> use) throws InterruptedException {
        node.forget();
        try {
            use.accept(client, sent.options());
        } catch (MpregRequestException e) {
            assertEquals(sent.path(), e.details().get("field"), "refused, but not by its name");
            return;
        }
        Record arrived = node.next(sent.options().getClass(), any -> true);
        assertEquals(plain(sent.value()), plain(sent.in(arrived)));
    }

    /* Values arrive as payloads of JSON. */
    private static Object plain(Object value) {
        if (value instanceof Payload payload) {
            return Json.parse(payload.text().getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof RawJson raw) {
            return Json.parse(raw.utf8());
        } else if (value instanceof Compensation call) {
            return List.of(call.function(), plain(call.args()), plain(call.kwargs()));
        } else if (value instanceof EventDependency.Condition test) {
            return List.of(test.field(), test.operator(), plain(test.operand()));
        } else if (value instanceof Optional<?> optional) {
            return optional.map(EveryOptionArrivesTest::plain);
        } else if (value instanceof List<?> list) {
            return list.stream().map(EveryOptionArrivesTest::plain).toList();
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, entry -> plain(entry.getValue())));
        }
        return value;
    }
}
