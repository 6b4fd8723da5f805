package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.carrier.MpregShared;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Missing, invalid and denied values, and carriers that fail or are declared wrongly. */
class BadCarriersTest extends TenantFixture {

    private static final Class<?> INBOX = CarriedMessagesTest.Inbox.class;

    private static void assertRefused(ErrorCode code, String text, ThrowingCallable action) {
        StageFixture.assertRefused(code, text, action);
    }

    private List<String> deadLetters() {
        return outsider().queues().list().stream()
                .flatMap(queue -> outsider().queues().deadLetters(queue, 9).stream())
                .map(BadCarriersTest::describe)
                .toList();
    }

    private static String describe(DeadLetter letter) {
        return letter.reason() + " " + letter.lastError() + " after " + letter.attempts();
    }

    @Test
    void aSendWithoutARequiredValueFailsAlsoWithoutARequestAndIntoAnOutbox() {
        start(1, RequiredTenant.class, INBOX, CarriedMessagesTest.Transactions.class);
        MpregClient mpreg = desk().withoutRequest();
        Runnable send = () -> mpreg.queues().send("inbox", "x");
        var transactions = cluster.beans(CarriedMessagesTest.Transactions.class).getFirst();

        for (ThrowingCallable attempt :
                List.<ThrowingCallable>of(
                        send::run,
                        () -> as(null, any -> send.run()),
                        () -> as(" ", any -> send.run()),
                        () -> transactions.run(send),
                        () -> mpreg.topics().publish("t", "x"),
                        () -> mpreg.rpc().callAsync("f"),
                        () -> mpreg.rpc().submit(RpcRequest.of(Command.of("c", "f"))))) {
            assertRefused(ErrorCode.BAD_REQUEST, "carried.tenant: nothing is sent", attempt);
        }
        pass(2);

        assertThat(SEEN).isEmpty();
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void aSenderWithoutARequestSendsNoOptionalValue() {
        start(1, OptionalTenant.class, INBOX);

        desk().withoutRequest().queues().send("inbox", "x");
        pass(1);

        assertThat(SEEN).containsExactly("x as nobody");
    }

    @Test
    void aMessageWithoutARequiredValueIsADeadLetterAtOnceForEachDurableReceiver() {
        start(1, RequiredTenant.class, CarriedMessagesTest.Receivers.class);

        outsider()
                .topics()
                .publish(Publication.on("news").payload("x").guarantee(Guarantee.AT_LEAST_ONCE));
        pass(2);

        assertThat(SEEN).isEmpty();
        assertThat(deadLetters())
                .hasSize(4)
                .allMatch(text -> text.contains("the carried value 'tenant' is missing"))
                .allMatch(text -> text.endsWith(" after 1"));
        assertRefused(
                ErrorCode.EXECUTION_FAILED,
                "the carried value 'tenant' is missing",
                () -> outsider().rpc().call("react", "x"));
    }

    @ApplicationScoped
    @MpregCarrier(value = "tenant", required = true)
    static class WithOlderHeader extends OfTenant {
        @Override
        public Optional<String> ifMissing(Headers headers) {
            return headers.get("customer");
        }
    }

    @Test
    void aCarrierCanSupplyTheValueOfDeadLettersThatLackIt() {
        start(1, RequiredTenant.class, CarriedMessagesTest.Receivers.class, INBOX);
        for (String customer : List.of("a", "b")) {
            outsider()
                    .topics()
                    .publish(
                            Publication.on("news")
                                    .payload("x")
                                    .headers(Headers.of("customer", customer))
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
        }
        pass(2);
        cluster.nodes()
                .getFirst()
                .restartWith(
                        withDesk(
                                WithOlderHeader.class, CarriedMessagesTest.Receivers.class, INBOX));
        pass(30);

        outsider()
                .queues()
                .list()
                .forEach(queue -> outsider().queues().redrive(queue, RedriveSpec.all()));
        pass(2);

        assertThat(SEEN)
                .contains(
                        "stream as a",
                        "stream as b",
                        "batch as a",
                        "batch as b",
                        "name as a",
                        "name as b");
    }

    @Test
    void aBatchBesideOnlyOptionalCarriersGetsAWarning() {
        start(1, OptionalTenant.class, CarriedMessagesTest.Lists.class);

        assertThat(warnings)
                .filteredOn(line -> line.contains("takes batches"))
                .singleElement()
                .asString()
                .contains("Lists.own(List)", "runs without [tenant]");
    }

    @ApplicationScoped
    static class Global {
        @Inject Tenant tenant;

        @MpregConsumer(queue = "rates")
        @MpregShared
        void take(String what) {
            tenant.note(what);
        }

        @MpregSubscribe("mpreg.queue.#")
        void watch(Message<Payload> event) {
            tenant.note("event");
        }
    }

    @Test
    void aSharedReceiverAndOneOfTheNodesEventsNeedNoValue() {
        start(1, RequiredTenant.class, Global.class);

        outsider().queues().create(QueueSpec.named("new"));
        outsider().queues().send("rates", "without");
        as("acme", mpreg -> mpreg.queues().send("rates", "with"));

        assertThat(SEEN).contains("without as nobody", "with as acme", "event as nobody");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nb", "a\r", "a\u2028b", "a\u001b[2J", "long"})
    void aValueThatIsTooLongOrNotOneLineIsRefusedWithoutBeingQuoted(String given) {
        String value = given.equals("long") ? "x".repeat(257) : given;
        start(1, OptionalTenant.class, INBOX, CarriedMessagesTest.Transactions.class);
        var transactions = cluster.beans(CarriedMessagesTest.Transactions.class).getFirst();
        Headers raw = Headers.of(Headers.CARRIED + "tenant", value);
        MpregClient other = outsider();

        for (ThrowingCallable attempt :
                List.<ThrowingCallable>of(
                        () -> as(value, mpreg -> mpreg.queues().send("inbox", "x")),
                        () ->
                                as(
                                        value,
                                        mpreg ->
                                                transactions.run(
                                                        () -> mpreg.queues().send("inbox", "x"))),
                        () -> Headers.NONE.withCarried("tenant", value),
                        () -> other.queues().send("inbox", QueueMessage.of("x").headers(raw)),
                        () -> other.topics().publish(Publication.on("t").headers(raw)),
                        () -> other.rpc().submit(RpcRequest.of(Command.of("c", "f")).headers(raw)),
                        () -> other.queues().deadLetters("inbox", Map.of("tenant", value), 1))) {
            assertThatThrownBy(attempt)
                    .hasFieldOrPropertyWithValue("code", ErrorCode.BAD_REQUEST)
                    .hasMessageStartingWith("carried.tenant: the value has ")
                    .hasMessageNotContaining(value);
        }
        as("ü=東京," + "x".repeat(251), mpreg -> mpreg.queues().send("inbox", "x"));

        assertThat(SEEN).singleElement().asString().startsWith("x as ü=東京,x");
    }

    @Test
    void aMessageHasAtMostEightValues() {
        start(1, OptionalTenant.class, INBOX);
        Map<String, String> eight = new HashMap<>();
        IntStream.range(0, 8).forEach(i -> eight.put(Headers.CARRIED + "v" + i, "x"));
        QueueMessage message = QueueMessage.of("x").headers(new Headers(eight));

        as(null, mpreg -> mpreg.queues().send("inbox", message));

        assertRefused(
                ErrorCode.BAD_REQUEST,
                "there are 9 values; the limit is 8",
                () -> as("acme", mpreg -> mpreg.queues().send("inbox", message)));
        assertThat(SEEN).hasSize(1);
    }

    @ApplicationScoped
    @MpregCarrier("tenant")
    static class Moody extends OfTenant {
        static final AtomicReference<String> FAILS = new AtomicReference<>("");

        @Override
        public Optional<String> capture() {
            failAt("capture");
            return super.capture();
        }

        @Override
        public void restore(Optional<String> value) {
            failAt(value.isPresent() ? "restore" : "clear");
            super.restore(value);
        }

        private static void failAt(String moment) {
            if (FAILS.get().equals(moment)) {
                throw new IllegalStateException("cannot " + moment);
            }
        }

        @Override
        public boolean accepts(String value, Optional<String> user, Set<String> roles) {
            return !value.equals("closed");
        }
    }

    @Test
    void aCarrierThatFailsToCaptureFailsTheSend() {
        Moody.FAILS.set("capture");
        start(1, Moody.class, INBOX);

        assertRefused(
                ErrorCode.EXECUTION_FAILED,
                "Moody has failed to capture the value 'tenant': cannot capture",
                () -> as("acme", mpreg -> mpreg.queues().send("inbox", "x")));
    }

    @Test
    void aCarrierThatFailsToRestoreCostsATryAndTheMethodDoesNotRun() {
        Moody.FAILS.set("restore");
        start(1, Moody.class, OrderNumber.class, INBOX);

        ORDER.set("7");
        as("acme", mpreg -> mpreg.queues().send("inbox", "x"));
        assertThat(SEEN).isEmpty();
        assertThat(cluster.takeFailures().toString())
                .contains("Moody has failed to restore the value 'tenant': cannot restore");
        Moody.FAILS.set("");
        pass(60);

        assertThat(SEEN).containsExactly("x as acme for 7");
    }

    @Test
    void aCarrierThatFailsToClearFailsNoCall() {
        Moody.FAILS.set("clear");
        start(1, Moody.class, CarriedMessagesTest.Work.class);

        as("acme", mpreg -> mpreg.rpc().call("note", "x"));

        assertThat(SEEN).containsExactly("x as acme");
        assertThat(warnings).anyMatch(line -> line.contains("failed to clear the value 'tenant'"));
    }

    @ApplicationScoped
    static class Quotes {
        @Inject Tenant tenant;

        @MpregFunction(value = "quote", cacheFor = "1h")
        String quote() {
            tenant.note("quote");
            return "price";
        }
    }

    @Test
    void aValueThatItsCarrierDoesNotAcceptIsDeniedAndNoCacheAnswersPastIt() {
        Moody.FAILS.set("");
        start(1, Moody.class, INBOX, Quotes.class);

        as("closed", mpreg -> mpreg.queues().send("inbox", "x"));

        assertThat(deadLetters())
                .singleElement()
                .asString()
                .contains("may not use the value 'closed' of 'tenant'");
        assertRefused(
                ErrorCode.FORBIDDEN,
                "may not use the value 'closed'",
                () -> as("closed", mpreg -> mpreg.rpc().call("quote")));
        assertThat(SEEN).isEmpty();
        assertThat(warnings).anyMatch(line -> line.matches("cacheFor of .*quote.* is refused.*"));
    }

    @Test
    void noDurableReceiverLosesAMessageWithADeniedValue() {
        Moody.FAILS.set("");
        start(1, Moody.class, CarriedMessagesTest.Receivers.class);
        desk().withoutRequest()
                .topics()
                .subscribe(
                        SubscriptionSpec.of("news").durable("registered").persistent(true),
                        String.class,
                        message -> SEEN.add("registered"));

        as(
                "closed",
                mpreg ->
                        mpreg.topics()
                                .publish(
                                        Publication.on("news")
                                                .payload("x")
                                                .guarantee(Guarantee.AT_LEAST_ONCE)));

        assertThat(SEEN).isEmpty();
        assertThat(deadLetters())
                .hasSize(5)
                .allMatch(text -> text.contains("may not use the value 'closed'"))
                .allMatch(text -> text.endsWith(" after 1"));
    }

    @ApplicationScoped
    @MpregCarrier("Tenant Id")
    static class BadName extends OfTenant {}

    @ApplicationScoped
    static class Unnamed extends OfTenant {}

    @ApplicationScoped
    @MpregCarrier("other")
    static class NoCarrier {}

    @Test
    void wrongDeclarationsFailTheDeployment() {
        assertThatThrownBy(
                        () ->
                                start(
                                        1,
                                        RequiredTenant.class,
                                        OptionalTenant.class,
                                        BadName.class,
                                        Unnamed.class,
                                        NoCarrier.class))
                .hasStackTraceContaining("Tenant carries 'tenant' too; keep one of them")
                .hasStackTraceContaining("the name 'Tenant Id' must have 1 to 32 lower-case")
                .hasStackTraceContaining("Unnamed: the bean is a Carrier without this annotation")
                .hasStackTraceContaining("NoCarrier: the bean must have the type");
    }

    @Test
    void anEditionThatDropsFailedWorkCannotRequireAValue() {
        keys.clear();

        assertThatThrownBy(() -> start(1, RequiredTenant.class, INBOX))
                .hasStackTraceContaining("is required, which needs mpreg.client.long-retries=true");
    }

    @ApplicationScoped
    static class Elsewhere {
        @MpregConsumer(queue = "later")
        @Asynchronous
        CompletionStage<Void> take(String what) {
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void anAsynchronousReceiverIsRefusedBesideARequiredValueAndWarnedOfOtherwise() {
        String text = "Elsewhere.take(String) is asynchronous";

        assertThatThrownBy(() -> start(1, RequiredTenant.class, Elsewhere.class))
                .hasStackTraceContaining(text);
        start(1, OptionalTenant.class, Elsewhere.class);

        assertThat(warnings).anyMatch(line -> line.contains(text));
    }
}
