package io.mpreg.engine.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.engine.session.DetachedCaller;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.wire.rpc.FunctionSignature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The rows of {@link RightsTest}: the ways in which user bob gets or causes something below {@code
 * payroll} by what he has set up earlier, or by steering the work of others. The functions below
 * {@code desk} are private, and rules open them to him.
 */
enum GuardedWay {
    SUBSCRIPTION {
        @Override
        void attach(MpregClient bob, Runnable effect) {
            bob.topics().subscribe(SubscriptionSpec.of(SECRET), Payload.class, one -> effect.run());
        }
    },
    PERSISTENT_NAME {
        @Override
        void attach(MpregClient bob, Runnable effect) {
            bob.topics()
                    .subscribe(
                            SubscriptionSpec.of(SECRET).durable("audit").persistent(true),
                            Payload.class,
                            one -> effect.run());
        }
    },
    TEMPORARY_QUEUE {
        @Override
        void attach(MpregClient bob, Runnable effect) {
            String queue = bob.queues().createTemporary(QueueType.FIFO).name();
            bob.queues().bind(QueueBinding.of(queue, SECRET));
            consume(bob, queue, effect);
        }
    },
    JMS_SUBSCRIPTION {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            hr.queues().create(QueueSpec.named(JMS));
            hr.queues().bind(QueueBinding.of(JMS, SECRET));
        }

        @Override
        void attach(MpregClient bob, Runnable effect) {
            consume(bob, JMS, effect);
        }
    },
    CONSUMER {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            hr.queues().create(QueueSpec.named(SECRET));
            hr.queues().bind(QueueBinding.of(SECRET, SECRET));
        }

        @Override
        void attach(MpregClient bob, Runnable effect) {
            consume(bob, SECRET, effect);
        }
    },
    POLL {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            hr.queues().create(QueueSpec.named(POLLED));
            hr.queues().bind(QueueBinding.of(POLLED, SECRET));
        }

        @Override
        void request(DetachedCaller bob, Runnable effect) {
            PollSpec poll =
                    new PollSpec(
                            ConsumerSpec.of(POLLED),
                            false,
                            1,
                            Duration.ofSeconds(20),
                            Optional.empty());
            var unused =
                    bob.poll(poll)
                            .thenAccept(answer -> answer.messages().forEach(one -> effect.run()));
        }
    },
    SIGNAL_BY_RULE {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            // Bob ends the first wait while he still has his right.
            submit(
                    hr,
                    RpcRequest.inOrder(
                                    Command.of("first", "mpreg.echo", APPROVAL),
                                    Command.of("second", "signalled", APPROVAL))
                            .requestId("raise"));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("signalled"), effect);
        }

        @Override
        void request(DetachedCaller bob, Runnable effect) {
            var unused =
                    bob.client()
                            .rpc()
                            .signalAsync("raise", "payroll.approved", 1, Optional.empty());
        }
    },
    UNDECIDED_TRANSACTION {
        @Override
        void offer(MpregClient hr) {
            hr.transactions()
                    .prepare(
                            TRANSACTION,
                            List.of(
                                    new DeferredOperation.Publish(
                                            TRANSACTION,
                                            Publication.on(SECRET).payload(Payload.NULL))));
        }

        @Override
        void attach(MpregClient bob, Runnable effect) {
            bob.transactions().operations(TRANSACTION).forEach(one -> effect.run());
        }
    },
    TOPIC_TRIGGER {
        @Override
        void attach(MpregClient bob, Runnable effect) {
            provide(bob, FunctionSpec.named("triggered").topics(SECRET), effect);
        }
    },
    AWAITED_EVENT {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submit(bob, RpcRequest.of(step("awaiting", SECRET)));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("awaiting"), effect);
        }
    },
    WORKFLOW_STEP {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submit(bob, RpcRequest.of(step("payroll.pay", PUBLIC)));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("payroll.pay"), effect);
        }
    },
    SCHEDULE {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            bob.schedules()
                    .put(
                            ScheduleSpec.of("raise")
                                    .every(Duration.ofSeconds(5))
                                    .queue("payroll.raise"));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.queues().create(QueueSpec.named("payroll.raise"));
            consume(hr, "payroll.raise", effect);
        }
    },
    SCHEDULE_RUN_BY_HAND {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            bob.schedules()
                    .put(
                            ScheduleSpec.of("yearly")
                                    .every(Duration.ofDays(365))
                                    .queue("payroll.yearly"));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.queues().create(QueueSpec.named("payroll.yearly"));
            consume(hr, "payroll.yearly", effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.schedules().find("yearly").ifPresent(found -> bob.schedules().run("yearly"));
        }
    },
    COMPENSATION {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submit(
                    bob,
                    RpcRequest.inOrder(
                            Command.of("book", "mpreg.echo", 1).compensate("payroll.undo"),
                            step("mpreg.fail", PUBLIC)));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("payroll.undo"), effect);
        }
    },
    END_OF_WORKFLOW {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submit(
                    bob,
                    RpcRequest.of(step("mpreg.echo", PUBLIC))
                            .onEnd(EndTarget.queue("payroll.ended")));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.queues().create(QueueSpec.named("payroll.ended"));
            consume(hr, "payroll.ended", effect);
        }
    },
    RESULT_OF_TRIGGER {
        @Override
        void attach(MpregClient bob, Runnable effect) {
            bob.rpc()
                    .register(
                            FunctionSpec.named("relay").topics(PUBLIC).publishTo("payroll.relayed"),
                            call -> 1);
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.topics()
                    .subscribe(
                            SubscriptionSpec.of("payroll.relayed"),
                            Payload.class,
                            one -> effect.run());
        }
    },
    SKIPPED_SIGNAL {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submitAfter(hr, Ref.signal("payroll.cleared"), "desk.cleared");
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("desk.cleared"), effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.rpc().skip("desk.cleared", "wait");
        }
    },
    SKIPPED_EVENT {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submitAfter(
                    hr, Ref.event("payroll.*.closed").within(Duration.ofDays(1)), "desk.closed");
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("desk.closed"), effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.rpc().skip("desk.closed", "wait");
        }
    },
    EDITED_PRIVATE_STEP {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submitAfter(hr, Ref.signal("checked"), "desk.bonus");
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("desk.bonus"), effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.rpc().decide("desk.bonus", Decision.arguments("call", 9999));
            hr.rpc().signal("desk.bonus", "checked", 1);
        }
    },
    VALUE_FOR_PRIVATE_STEP {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            submit(
                    hr,
                    RpcRequest.of(
                                    Command.of("quote", "desk.absent"),
                                    Command.of("pay", "desk.refund", Ref.to("quote")))
                            .requestId("refund"));
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            provide(hr, FunctionSpec.named("desk.refund"), effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.rpc().decide("refund", Decision.done("quote", 9999));
        }
    },
    REDRIVE {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            storeDeadLetter(hr, "payroll.failed");
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            consume(hr, "payroll.failed", effect);
            bob.queues().redrive("payroll.failed", RedriveSpec.all());
        }
    },
    REDRIVE_TO_A_GUARDED_QUEUE {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            storeDeadLetter(hr, "tray.in");
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.queues().create(QueueSpec.named("payroll.moved"));
            consume(hr, "payroll.moved", effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.queues().redrive("tray.in", RedriveSpec.all().to("payroll.moved"));
        }
    },
    REDRIVE_FROM_A_GUARDED_QUEUE {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            storeDeadLetter(hr, "payroll.refused");
        }

        @Override
        void observe(MpregClient hr, Runnable effect) {
            hr.queues().create(QueueSpec.named("tray.out"));
            consume(hr, "tray.out", effect);
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            bob.queues().redrive("payroll.refused", RedriveSpec.all().to("tray.out"));
        }
    },
    DECLARED_FUNCTION {
        @Override
        void store(MpregClient bob, MpregClient hr) {
            FunctionSignature tax =
                    new FunctionSignature(
                            "desk.tax", "1", List.of(), false, Optional.empty(), List.of());
            ((ApplicationDeclarer) hr.schedules())
                    .declare("shop", List.of(), List.of(FunctionSignature.entry(List.of(tax))));
            submit(hr, RpcRequest.of(Command.of("tax", "desk.tax")));
        }

        @Override
        void act(MpregClient bob, MpregClient hr, Runnable effect) {
            provide(bob, FunctionSpec.named("desk.tax"), effect);
        }
    };

    static final String SECRET = "payroll.paid";
    static final String PUBLIC = "go";

    private static final Ulid TRANSACTION = new Ulid(1, 1);
    private static final String POLLED = "payroll.polled";
    private static final Ref APPROVAL = Ref.signal("payroll.approved");
    private static final String JMS = "jms.durable.audit.1";

    /** Makes what outlasts a restart. */
    void store(MpregClient bob, MpregClient hr) {}

    /** Lets another user leave something at bob's node, each time before he attaches. */
    void offer(MpregClient hr) {}

    /** Opens what ends with its node or its right. */
    void attach(MpregClient bob, Runnable effect) {}

    /** Makes a request over HTTP, each time after he has attached. */
    void request(DetachedCaller bob, Runnable effect) {}

    /** Does what has its effect only once: without the right, and again with it. Bob is remote. */
    void act(MpregClient bob, MpregClient hr, Runnable effect) {}

    /** Lets another user look out for the effect. */
    void observe(MpregClient hr, Runnable effect) {}

    static void consume(MpregClient user, String queue, Runnable effect) {
        user.queues()
                .consume(ConsumerSpec.of(queue).autoAck(true), Payload.class, one -> effect.run());
    }

    static void storeDeadLetter(MpregClient user, String queue) {
        user.queues().create(QueueSpec.named(queue));
        user.queues().send(queue, 1);
        PullConsumer<Payload> pull = user.queues().openPull(ConsumerSpec.of(queue), Payload.class);
        var unused =
                pull.takeAsync(1, Duration.ofSeconds(5))
                        .thenCompose(taken -> taken.getFirst().nack(Refusal.deadLetter("no")))
                        .thenRun(pull::close);
    }

    static void provide(MpregClient user, FunctionSpec function, Runnable effect) {
        user.rpc()
                .register(
                        function.exported(!function.name().startsWith("desk.")),
                        call -> {
                            effect.run();
                            return null;
                        });
    }

    static Command step(String function, String topic) {
        return Command.of("step", function, Ref.event(topic).within(Duration.ofDays(1)));
    }

    /** Submits a workflow that has the name of the function which it calls after a wait. */
    static void submitAfter(MpregClient user, Ref awaited, String function) {
        submit(
                user,
                RpcRequest.inOrder(
                                Command.of("wait", WorkflowFunctions.VALUE, awaited),
                                Command.of("call", function, 10))
                        .requestId(function));
    }

    static void submit(MpregClient user, RpcRequest request) {
        var unused = user.rpc().submitAsync(request);
    }
}
