package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.carrier.MpregShared;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Carried values on their way from each kind of send to each kind of receiver. */
class CarriedMessagesTest extends TenantFixture {

    @ApplicationScoped
    static class Inbox {
        @Inject Tenant tenant;

        @MpregConsumer(queue = "inbox")
        @MpregBinding(patterns = "inbox.#")
        void take(String what) {
            tenant.note(what);
        }
    }

    @ApplicationScoped
    static class Work {
        @Inject Tenant tenant;

        @MpregFunction("note")
        void note(String what) {
            tenant.note(what);
        }

        @MpregSubscribe("plain")
        void hear(String what) {
            tenant.note(what);
        }
    }

    @ApplicationScoped
    static class Transactions {
        @Transactional
        void run(Runnable work) {
            work.run();
        }
    }

    private static void sendInEveryWay(MpregClient mpreg) {
        Publication kept = Publication.on("inbox.a").guarantee(Guarantee.AT_LEAST_ONCE);
        mpreg.queues().send("inbox", "send");
        mpreg.queues().sendAsync("inbox", QueueMessage.of("sendAsync"));
        mpreg.queues().sendVia("inbox.a", "sendVia");
        mpreg.queues().sendVia("inbox.a", QueueMessage.of("strategy"), SendStrategy.FANOUT_ALL);
        mpreg.queues()
                .sendViaAsync("inbox.a", QueueMessage.of("viaAsync"), SendStrategy.FANOUT_ALL);
        mpreg.topics().publish(kept.payload("publish"));
        mpreg.topics().publishAsync(kept.payload("publishAsync"));
        mpreg.topics().publishUnconfirmed(Publication.on("plain").payload("unconfirmed"));
        mpreg.rpc().call("note", "call");
        mpreg.rpc().callAsync("note", "callAsync");
        mpreg.rpc().execute(request("execute"));
        mpreg.rpc().executeAsync(request("executeAsync"));
        mpreg.rpc().submit(request("submit"));
        mpreg.rpc().submitAsync(request("submitAsync"));
    }

    private static RpcRequest request(String what) {
        return RpcRequest.of(Command.of("only", "note", what));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindOfSendCapturesTheValues(boolean byOutbox) {
        start(1, RequiredTenant.class, Inbox.class, Work.class, Transactions.class);
        Transactions transactions = cluster.beans(Transactions.class).getFirst();

        as(
                "acme",
                byOutbox
                        ? mpreg -> transactions.run(() -> sendInEveryWay(mpreg))
                        : CarriedMessagesTest::sendInEveryWay);

        assertThat(SEEN).hasSize(14).doesNotHaveDuplicates().allMatch(s -> s.endsWith(" as acme"));
    }

    @ApplicationScoped
    static class Receivers {
        @Inject Tenant tenant;

        @MpregConsumer(queue = "log")
        @MpregStream(retainTime = "1d", from = "FIRST")
        @MpregBinding(patterns = "news")
        void follow(String what) {
            tenant.note("stream");
        }

        @MpregConsumer(queue = "lists")
        @MpregBatch
        @MpregBinding(patterns = "news")
        void takeAll(List<String> all) {
            tenant.note("batch");
        }

        @MpregSubscribe("news")
        void hear(String what) {
            tenant.note("subscriber");
        }

        @MpregSubscribe("news")
        @SubscriptionOptions(durable = "archive", persistent = true)
        @SharedSubscription
        void archive(String what) {
            tenant.note("name");
        }

        void observe(@Observes @OnTopic("news") String what) {
            tenant.note("observer");
        }

        @MpregFunction(value = "react", topics = "news", publishTo = "inbox.results")
        String react(String what) {
            tenant.note("function");
            return "result";
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everyKindOfAnnotatedReceiverGetsThem(int nodes) {
        start(nodes, RequiredTenant.class, Inbox.class, Receivers.class);

        for (String tenant : List.of("acme", "globex")) {
            SEEN.clear();
            as(
                    tenant,
                    mpreg ->
                            mpreg.topics()
                                    .publish(
                                            Publication.on("news")
                                                    .payload("x")
                                                    .guarantee(Guarantee.AT_LEAST_ONCE)));

            assertThat(SEEN.stream().map(line -> line.replace(" as " + tenant, "")))
                    .containsOnly(
                            "stream",
                            "batch",
                            "subscriber",
                            "name",
                            "observer",
                            "function",
                            "result");
        }
    }

    @Test
    void theResultOfAPlainPublicationHasThemToo() {
        start(1, RequiredTenant.class, Receivers.class);
        List<Map<String, String>> results = new ArrayList<>();
        outsider()
                .topics()
                .subscribe(
                        "inbox.results",
                        String.class,
                        message -> results.add(message.headers().carried()));

        as("acme", mpreg -> mpreg.topics().publish("news", "x"));

        assertThat(results).containsExactly(Map.of("tenant", "acme"));
    }

    @Test
    void registeredListenersAndFunctionsGetThem() {
        start(1, RequiredTenant.class);
        Tenant tenant = cluster.beans(Tenant.class).getFirst();
        MpregClient mpreg = desk().withoutRequest();
        mpreg.queues().create(QueueSpec.named("q"));
        mpreg.queues()
                .consume(
                        "q",
                        String.class,
                        delivery -> {
                            tenant.note("consumer");
                            var unused = delivery.ack();
                        });
        mpreg.topics().subscribe("t", String.class, message -> tenant.note("subscriber"));
        mpreg.rpc()
                .register(
                        FunctionSpec.named("f"),
                        call -> {
                            tenant.note("function");
                            return null;
                        });

        outsider().queues().send("q", "without a tenant");
        as(
                "acme",
                client -> {
                    client.queues().send("q", "x");
                    client.topics().publish("t", "x");
                    client.rpc().call("f");
                    tenant.note("the caller afterwards");
                });

        assertThat(SEEN)
                .containsExactlyInAnyOrder(
                        "consumer as acme",
                        "subscriber as acme",
                        "function as acme",
                        "the caller afterwards as acme");
        assertThat(outsider().queues().deadLetters("q", 9)).hasSize(1);
    }

    @ApplicationScoped
    static class Committing {
        static final AtomicBoolean FAILS = new AtomicBoolean();

        @Inject Tenant tenant;
        @Inject TransactionSynchronizationRegistry transaction;

        @MpregConsumer(queue = "commits")
        @MpregBinding(patterns = "commit")
        void take(String what) {
            noteCommit("consumer");
        }

        @MpregFunction(value = "commit", topics = "commit")
        void react(String what) {
            noteCommit("function");
        }

        @MpregSubscribe("commit")
        @SubscriptionOptions(durable = "commits", persistent = true)
        @SharedSubscription
        void hear(String what) {
            noteCommit("name");
        }

        private void noteCommit(String who) {
            transaction.registerInterposedSynchronization(
                    new Synchronization() {
                        @Override
                        public void beforeCompletion() {
                            tenant.note(who + " flushes");
                        }

                        @Override
                        public void afterCompletion(int status) {}
                    });
            if (FAILS.get()) {
                throw new IllegalStateException("it fails");
            }
        }
    }

    @ApplicationScoped
    @MpregCarrier("tenant")
    static class Watching extends OfTenant {
        static final List<String> RESTORED = new CopyOnWriteArrayList<>();

        @Inject TransactionSynchronizationRegistry transaction;

        @Override
        public void restore(Optional<String> value) {
            super.restore(value);
            RESTORED.add(value.orElse("nothing") + " in " + transaction.getTransactionKey());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueLastsFromBeforeTheTransactionUntilAfterItsEnd(boolean fails) {
        Committing.FAILS.set(fails);
        Watching.RESTORED.clear();
        start(1, Watching.class, Committing.class);

        desk().as(
                        "acme",
                        mpreg ->
                                mpreg.topics()
                                        .publish(
                                                Publication.on("commit")
                                                        .payload("x")
                                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
        cluster.settle();

        assertThat(Watching.RESTORED)
                .containsOnly("acme in null", "nothing in null")
                .hasSize(6)
                .filteredOn("acme in null"::equals)
                .hasSize(3);
        assertThat(SEEN)
                .containsExactlyInAnyOrderElementsOf(
                        fails
                                ? List.of()
                                : List.of(
                                        "consumer flushes as acme",
                                        "function flushes as acme",
                                        "name flushes as acme"));
    }

    @ApplicationScoped
    static class Relay {
        @Inject MpregClient mpreg;
        @Inject Tenant tenant;

        @Inject
        @MpregQueue("inbox")
        Sender<String> inbox;

        @MpregConsumer(queue = "relay")
        void take(String what) {
            switch (what) {
                case "switch" -> tenant.set(Optional.of("globex"));
                case "clear" -> tenant.set(Optional.empty());
                default -> {}
            }
            Correlation.run("own", () -> inbox.delay(Duration.ofSeconds(1)).send(what));
        }

        @MpregSubscribe("relay")
        void hear(String what) {
            inbox.send("heard");
        }

        @MpregFunction("relay")
        void call() {
            inbox.send("called");
        }

        @MpregConsumer(queue = "relay-all")
        @MpregBatch
        void takeAll(List<String> all) {
            inbox.send("batch of " + all.size());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplicationWithoutCarriersPassesThemOn(boolean traced) {
        start(1, Relay.class);
        outsider().queues().create(QueueSpec.named("inbox"));
        Headers headers =
                traced
                        ? TraceContext.in(
                                        Map.of(
                                                Headers.TRACE_PARENT,
                                                "00-"
                                                        + "a".repeat(32)
                                                        + "-"
                                                        + "b".repeat(16)
                                                        + "-01"))
                                .orElseThrow()
                                .onto(ACME)
                        : ACME;

        outsider().queues().send("relay", QueueMessage.of("taken").headers(headers));
        outsider().topics().publish(Publication.on("relay").payload("x").headers(headers));
        outsider().rpc().execute(RpcRequest.of(Command.of("c", "relay")).headers(headers));
        outsider().queues().pause("relay-all");
        for (String order : List.of("1", "2")) {
            outsider()
                    .queues()
                    .send(
                            "relay-all",
                            QueueMessage.of("x").headers(headers.withCarried("order", order)));
        }
        outsider().queues().resume("relay-all");
        pass(3);
        outsider().queues().send("relay", "later, of nobody");
        pass(3);

        assertThat(outsider().queues().browse("inbox", 9))
                .map(one -> one.payload().text() + one.headers().carried())
                .containsExactlyInAnyOrder(
                        "\"taken\"{tenant=acme}",
                        "\"heard\"{tenant=acme}",
                        "\"called\"{tenant=acme}",
                        "\"batch of 2\"{tenant=acme}",
                        "\"later, of nobody\"{}");
    }

    @Test
    void aReceiverSendsWhatItsCarrierHasThenAndPassesOtherValuesOn() {
        start(1, OptionalTenant.class, Relay.class);
        outsider().queues().create(QueueSpec.named("inbox"));

        for (String what : List.of("keep", "switch", "clear")) {
            outsider()
                    .queues()
                    .send("relay", QueueMessage.of(what).headers(ACME.withCarried("order", "7")));
        }
        pass(3);

        assertThat(outsider().queues().browse("inbox", 9))
                .map(one -> one.headers().carried())
                .containsExactly(
                        Map.of("tenant", "acme", "order", "7"),
                        Map.of("tenant", "globex", "order", "7"),
                        Map.of("order", "7"));
    }

    @Test
    void aValueInTheHeadersBeatsThatOfTheThread() {
        start(1, RequiredTenant.class, Inbox.class);

        as("globex", mpreg -> mpreg.queues().send("inbox", QueueMessage.of("x").headers(ACME)));

        assertThat(SEEN).containsExactly("x as acme");
    }

    @ApplicationScoped
    static class Lists {
        @Inject Tenant tenant;

        @MpregConsumer(queue = "own")
        @MpregBatch
        void own(List<String> all) {
            tenant.note("own " + all);
        }

        @MpregConsumer(queue = "mixed")
        @MpregBatch
        @MpregShared
        void mixed(List<String> all) {
            tenant.note("mixed " + all);
        }
    }

    @Test
    void onlyRequiredValuesSplitABatchAndAreRestoredForIt() {
        start(1, RequiredTenant.class, OrderNumber.class, Lists.class);
        for (String queue : List.of("own", "mixed")) {
            outsider().queues().pause(queue);
            for (String item : List.of("a1", "a2", "b1", "b2", "a3")) {
                ORDER.set(item);
                desk().as(item.substring(0, 1), mpreg -> mpreg.queues().send(queue, item));
            }
            outsider().queues().resume(queue);
            pass(1);
        }

        assertThat(SEEN)
                .containsExactly(
                        "own [a1, a2] as a",
                        "own [b1, b2] as b",
                        "own [a3] as a",
                        "mixed [a1, a2, b1, b2, a3] as nobody");
    }

    @ApplicationScoped
    static class Hourly {
        @Inject MpregClient mpreg;
        @Inject Tenant tenant;

        @MpregSchedule(every = "1m")
        void bill() {
            tenant.note("due");
            for (String id : List.of("acme", "globex")) {
                tenant.set(Optional.of(id));
                mpreg.queues().send("inbox", "bill");
            }
            ORDER.set("left behind");
        }
    }

    @Test
    void aScheduledMethodHasNoValuesAndSetsOneForEachSend() {
        start(1, RequiredTenant.class, OrderNumber.class, Inbox.class, Hourly.class);

        pass(125);

        assertThat(SEEN)
                .containsExactly(
                        "due as nobody",
                        "bill as acme",
                        "bill as globex",
                        "due as nobody",
                        "bill as acme",
                        "bill as globex");
    }

    @ApplicationScoped
    static class Picky {
        static final AtomicBoolean MENDED = new AtomicBoolean();

        @Inject Tenant tenant;

        @MpregConsumer(queue = "picky", maxRetries = 0)
        void take(String what) {
            if (!MENDED.get()) {
                throw new IllegalStateException("not yet");
            }
            tenant.note(what);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void deadLettersAreFoundAndRedrivenByAValueAndKeepIt(int nodes) {
        Picky.MENDED.set(false);
        start(nodes, RequiredTenant.class, OrderNumber.class, Picky.class);
        Consumer<MpregClient> send = mpreg -> mpreg.queues().send("picky", "x");
        for (int order = 0; order < 6; order++) {
            ORDER.set("o" + order);
            as(order % 2 == 0 ? "acme" : "acme-2", send);
        }

        for (var node : cluster.nodes()) {
            var queues = node.bean(Desk.class).withoutRequest().queues();
            assertThat(queues.deadLetters("picky", Map.of("tenant", "acme"), 2))
                    .map(DeadLetter::headers)
                    .map(headers -> headers.carried().get("order"))
                    .containsExactly("o0", "o2");
            assertThat(queues.deadLetters("picky", Map.of("tenant", "acme", "order", "o1"), 9))
                    .isEmpty();
        }
        Picky.MENDED.set(true);
        outsider()
                .queues()
                .redrive("picky", RedriveSpec.all().header(Headers.CARRIED + "tenant", "acme"));
        pass(2);

        assertThat(SEEN)
                .containsExactlyInAnyOrder(
                        "x as acme for o0", "x as acme for o2", "x as acme for o4");
    }
}
