package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.TopicQueues;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.federation.durable.LinkQueues;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.topic.QueueKind;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rows of {@link StoredThingsTest}. Each is stored through node a, and checked through node b.
 */
enum StoredThing {
    QUEUE {
        /* Several batches of a move. */
        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.named(queue()));
            lab.await(
                    Futures.forAll(
                            numbers(5_000),
                            n ->
                                    lab.at("a")
                                            .sendAsync(
                                                    queue(),
                                                    QueueMessage.of(n).orderingKey("k" + n % 200))
                                            .toCompletableFuture()));
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.waiting("b", queue())).isEqualTo(numbers(5_000));
        }
    },
    GROUP {
        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.named(queue()));
            readWithOneOfTwoGroups(lab);
        }

        @Override
        void check(RegistrySteps lab) {
            checkBothGroups(lab);
        }
    },
    DECLARED_GROUP {
        /* Without its declaration, the empty group expires in the columns that take a week. */
        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.named(queue()));
            for (String group : List.of("first", "second")) {
                lab.application("a").declarations().declare(DurableReceiver.group(queue(), group));
            }
        }

        @Override
        void check(RegistrySteps lab) {
            lab.send("b", queue(), QueueMessage.of(0));
            for (String group : List.of("first", "second")) {
                assertThat(lab.drain("b", queue(), group)).containsExactly(0);
                assertThat(removeDeclaration(lab, DurableReceiver.group(queue(), group))).isTrue();
            }
        }
    },
    DECLARED_NAME {
        @Override
        void store(RegistrySteps lab) {
            lab.collect("a", queue(), queue());
            lab.application("a").declarations().declare(DurableReceiver.name(queue()));
        }

        @Override
        void check(RegistrySteps lab) {
            lab.publish("b", queue(), 0);
            assertThat(lab.collect("b", queue(), queue())).containsExactly(0);
            assertThat(removeDeclaration(lab, DurableReceiver.name(queue()))).isTrue();
        }
    },
    STREAM {
        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.builder(queue()).retainTime(Duration.ofDays(30)).build());
            readWithOneOfTwoGroups(lab);
        }

        @Override
        void check(RegistrySteps lab) {
            checkBothGroups(lab);
        }
    },
    BROADCAST {
        /* Its addressee is lost with the delivery. */
        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.named(queue()));
            var lost =
                    lab.node("a")
                            .sessions()
                            .detached(NAMED)
                            .client()
                            .queues()
                            .attach(ConsumerSpec.of(queue()).id("audit"), false, delivery -> {});
            lab.pass(100);
            lab.send("a", queue(), QueueMessage.of(1).guarantee(Guarantee.BROADCAST));
            lab.pass(100);
            lost.end(ConsumerEnd.LOST);
        }

        @Override
        void check(RegistrySteps lab) {
            List<Payload> got = new ArrayList<>();
            lab.node("b")
                    .sessions()
                    .detached(NAMED)
                    .client()
                    .queues()
                    .<Payload>consume(
                            ConsumerSpec.of(queue()).id("audit").autoAck(true),
                            Payload.class,
                            one -> got.add(one.payload()));
            lab.pass(1_000);
            assertThat(got).hasSize(1);
        }
    },
    DEAD_LETTER {
        @Override
        void store(RegistrySteps lab) {
            lab.send("a", queue(), QueueMessage.of(1));
            var consumer =
                    lab.at("a")
                            .consume(
                                    queue(),
                                    Integer.class,
                                    delivery -> delivery.nack(Refusal.deadLetter("no stock")));
            lab.pass(200);
            consumer.close();
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.at("b").deadLetters(queue(), 9))
                    .singleElement()
                    .asString()
                    .contains("no stock");
        }
    },
    DELAYED_MESSAGE {
        @Override
        void store(RegistrySteps lab) {
            lab.send("a", queue(), QueueMessage.of(1).delay(Duration.ofDays(13)));
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.drain("b", queue(), "readers")).isEmpty();
            assertThat(lab.waiting("b", queue())).containsExactly(1);
        }
    },
    DEDUPLICATION_KEY {
        @Override
        void store(RegistrySteps lab) {
            lab.at("a")
                    .create(QueueSpec.builder(queue()).dedupeWindow(Duration.ofDays(13)).build());
            lab.send("a", queue(), ONCE);
            lab.drain("a", queue(), "readers");
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.send("b", queue(), ONCE).duplicate()).isTrue();
        }
    },
    PERSISTENT_NAME {
        @Override
        void store(RegistrySteps lab) {
            lab.collect("a", "audit", "audited");
            numbers(3).forEach(n -> lab.publish("a", "audited", n));
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.collect("b", "audit", "audited")).isEqualTo(numbers(3));
        }
    },
    WAITING_WORKFLOW {
        @Override
        void store(RegistrySteps lab) {
            submit(lab);
        }

        @Override
        void check(RegistrySteps lab) {
            var function =
                    lab.application("b")
                            .rpc()
                            .register(
                                    FunctionSpec.named(queue()),
                                    call -> call.arg(0, Integer.class));
            lab.publish("b", queue(), 7);
            lab.pass(2_000);
            function.close();
            assertThat(result(lab).result("step").as(Integer.class)).isEqualTo(7);
        }
    },
    WORKFLOW_RESULT {
        @Override
        void store(RegistrySteps lab) {
            submit(lab);
            assertThat(lab.blocking(() -> lab.application("a").rpc().cancel(queue()))).isTrue();
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(result(lab).state()).isEqualTo(WorkflowState.CANCELLED);
        }
    },
    TOPIC_TRIGGER {
        @Override
        void store(RegistrySteps lab) {
            lab.application("a")
                    .rpc()
                    .register(FunctionSpec.named(queue()).topics("triggering"), call -> 0)
                    .close();
        }

        @Override
        void check(RegistrySteps lab) {
            numbers(3).forEach(n -> lab.publish("b", "triggering", n));
            List<Integer> calls = new ArrayList<>();
            lab.application("b")
                    .rpc()
                    .register(
                            FunctionSpec.named(queue()).topics("triggering"),
                            call -> calls.add(call.arg(0, Integer.class)));
            lab.publish(Collections.max(lab.running()), "triggering", 3);
            lab.pass(3_000);
            assertThat(calls).containsExactlyInAnyOrderElementsOf(numbers(4));
        }
    },
    CALL_BY_TOPIC {
        @Override
        void store(RegistrySteps lab) {
            lab.application("a")
                    .rpc()
                    .register(FunctionSpec.named(queue()).topics(queue()), call -> 0)
                    .close();
            lab.publish("a", queue(), 0);
        }

        @Override
        void check(RegistrySteps lab) {
            List<Integer> calls = new ArrayList<>();
            lab.application("b")
                    .rpc()
                    .register(
                            FunctionSpec.named(queue()),
                            call -> calls.add(call.arg(0, Integer.class)));
            for (int i = 0; i < 100 && calls.isEmpty(); i++) {
                lab.pass(1_000);
            }
            assertThat(calls).containsExactly(0);
        }
    },
    JMS_SUBSCRIPTION {
        @Override
        String queue() {
            return "jms.durable.audit.1";
        }

        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.builder(queue()).type(QueueType.PRIORITY).build());
            lab.at("a").bind(QueueBinding.of(queue(), "subscribed").all(true));
            lab.publish("a", "subscribed", 0);
        }

        @Override
        void check(RegistrySteps lab) {
            lab.publish("b", "subscribed", 1);
            assertThat(lab.waiting("b", queue())).isEqualTo(numbers(2));
        }
    },
    PREPARED_BRANCH {
        @Override
        void store(RegistrySteps lab) {
            lab.at("b").create(QueueSpec.named(queue()));
            lab.application("a").transactions().branches().prepare(XID, sending(1));
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.application("b").transactions().branches().commit(XID))
                    .isEqualTo(BranchState.COMMITTED);
            assertThat(lab.drain("b", queue(), "readers")).isEqualTo(numbers(1));
        }
    },
    PARKED_COMMIT {
        @Override
        void store(RegistrySteps lab) {
            lab.at("b").create(QueueSpec.builder(queue()).maxDepth(1).build());
            lab.application("a").transactions().execute(new Ulid(2, 1), sending(3));
        }

        @Override
        void check(RegistrySteps lab) {
            List<Integer> got = new ArrayList<>();
            lab.at("b")
                    .<Integer>consume(
                            ConsumerSpec.of(queue()).autoAck(true),
                            Integer.class,
                            one -> got.add(one.body()));
            lab.pass(3_000);
            assertThat(got).isEqualTo(numbers(3));
        }
    },
    LINK_QUEUE {
        @Override
        void store(RegistrySteps lab) {
            numbers(3).forEach(n -> lab.publish("a", "far." + n, n));
        }

        @Override
        void check(RegistrySteps lab) {
            String own = LinkQueues.PREFIX + "far";
            assertThat(
                            lab.running().stream()
                                    .flatMap(
                                            node ->
                                                    lab
                                                            .node(node)
                                                            .queues()
                                                            .gauges()
                                                            .entrySet()
                                                            .stream())
                                    .filter(queue -> queue.getKey().startsWith(own))
                                    .map(
                                            queue ->
                                                    queue.getValue().ready()
                                                            + queue.getValue().unacknowledged())
                                    .filter(count -> count > 0))
                    .containsExactly(3);
        }
    },
    TOPIC_QUEUE {
        @Override
        String queue() {
            return TopicQueues.name("collected");
        }

        @Override
        void store(RegistrySteps lab) {
            lab.at("a").create(QueueSpec.named(queue()));
            lab.at("a").bind(QueueBinding.of(queue(), "collected"));
            lab.publish("a", "collected", 0);
        }

        @Override
        void check(RegistrySteps lab) {
            lab.publish("b", "collected", 1);
            assertThat(lab.waiting("b", queue())).isEqualTo(numbers(2));
        }
    },
    SCHEDULED_RUN {
        @Override
        String queue() {
            return MpregSchedule.QUEUES + "shop.Reports.close";
        }

        @Override
        void store(RegistrySteps lab) {
            lab.send("a", queue(), QueueMessage.of(0));
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.waiting("b", queue())).containsExactly(0);
        }
    },
    SCHEDULE {
        @Override
        void store(RegistrySteps lab) {
            lab.application("a")
                    .schedules()
                    .put(ScheduleSpec.of(queue()).every(Duration.ofDays(1)).queue(queue()));
            lab.application("a").schedules().pause(queue());
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.application("b").schedules().find(queue()).orElseThrow().paused())
                    .isTrue();
        }
    },
    RULE {
        @Override
        void store(RegistrySteps lab) {
            lab.node("a")
                    .access()
                    .put(rights(lab, "a", "ada"), "hide", "deny send on secret to user:bob");
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(rights(lab, "b", "bob").isDenied(Action.SEND, "secret")).isTrue();
        }
    },
    BLOCK {
        @Override
        void store(RegistrySteps lab) {
            lab.node("a").access().block(rights(lab, "a", "ada"), "carl", "left");
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(rights(lab, "b", "carl").isBlocked()).isTrue();
        }
    },
    COUNTER {
        @Override
        void store(RegistrySteps lab) {
            lab.application("a").counters().increment("n");
        }

        @Override
        void check(RegistrySteps lab) {
            assertThat(lab.application("b").counters().increment("n")).isEqualTo(2);
        }
    };

    private static final QueueMessage ONCE =
            QueueMessage.of(1).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("order-1");

    private static final Caller NAMED =
            new Caller("shop", "ada", Set.of("mpreg-admin"), Caller.Origin.LOCAL);
    private static final BranchId XID = new BranchId(1, new byte[] {1}, new byte[] {1});

    /**
     * Returns the row that stores a queue of a kind. A new kind does not compile without a line
     * here.
     */
    static Optional<StoredThing> of(QueueKind kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case APPLICATION -> QUEUE;
                    case PERSISTENT_NAME -> PERSISTENT_NAME;
                    case FUNCTION -> CALL_BY_TOPIC;
                    case AWAITED_EVENTS, WORKFLOWS -> WAITING_WORKFLOW;
                    case PARKED -> PARKED_COMMIT;
                    case LINK -> LINK_QUEUE;
                    case SCHEDULE -> SCHEDULED_RUN;
                    case JMS_SUBSCRIPTION -> JMS_SUBSCRIPTION;
                    case TOPIC_PATTERN -> TOPIC_QUEUE;
                    // The rest of the reserved names, which have no messages of applications.
                    case NODE -> null;
                    // It ends with its client.
                    case TEMPORARY -> null;
                    // They need a second cluster: see ArrivalLinesTest and NodeLossSimulationTest.
                    case HELD, ARRIVED_IDS -> null;
                });
    }

    abstract void store(RegistrySteps lab);

    /** Asserts that it is there once, in order and with its state. */
    abstract void check(RegistrySteps lab);

    String queue() {
        return name().toLowerCase(Locale.ROOT);
    }

    static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    static boolean removeDeclaration(RegistrySteps lab, DurableReceiver receiver) {
        return lab.blocking(() -> lab.application("b").declarations().remove(receiver));
    }

    void readWithOneOfTwoGroups(RegistrySteps lab) {
        List.of("quick", "slow").forEach(group -> lab.drain("a", queue(), group));
        lab.send("a", queue(), QueueMessage.of(0));
        lab.drain("a", queue(), "quick");
        lab.send("a", queue(), QueueMessage.of(1));
    }

    void checkBothGroups(RegistrySteps lab) {
        assertThat(lab.drain("b", queue(), "quick")).containsExactly(1);
        assertThat(lab.drain("b", queue(), "slow")).containsExactly(0, 1);
    }

    void submit(RegistrySteps lab) {
        lab.await(
                lab.application("a")
                        .rpc()
                        .submitAsync(
                                RpcRequest.of(
                                                Command.of(
                                                        "step",
                                                        queue(),
                                                        Ref.event(queue())
                                                                .within(Duration.ofDays(13))))
                                        .requestId(queue())));
    }

    RpcResult result(RegistrySteps lab) {
        return lab.blocking(() -> lab.application("b").rpc().result(queue()))
                .orElseThrow(() -> new AssertionError(lab.application("b").rpc().status(queue())));
    }

    TransactionWork sending(int count) {
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        return new TransactionWork(
                numbers(count).stream()
                        .<DeferredOperation>map(n -> operations.send(queue(), QueueMessage.of(n)))
                        .toList(),
                List.of());
    }

    static Permissions rights(RegistrySteps lab, String node, String user) {
        return lab.node(node)
                .gate()
                .permissions(
                        new Caller(
                                "shop",
                                user,
                                Set.of(user.equals("ada") ? "mpreg-admin" : "mpreg-client"),
                                Caller.Origin.LOCAL));
    }
}
