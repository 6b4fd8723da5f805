package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.JsonCodec;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.transaction.Transactional;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A flow finds the parts of a result as the application's codec has written them. */
@Tag("slow")
public class FlowFieldsTest {
    private static final LocalDate DUE = LocalDate.of(2026, 3, 1);

    public static class Customer {
        public boolean isPEP() {
            return true;
        }

        @JsonbProperty("surname")
        public String getName() {
            return "Lee";
        }

        @JsonbTransient
        public boolean isHidden() {
            return true;
        }
    }

    public sealed interface Payment {
        String accountId();
    }

    public record Card(String accountId) implements Payment {}

    public record Transfer(String accountId) implements Payment {}

    public record Order(
            String bookingId,
            boolean needsReview,
            String coupon,
            Customer buyer,
            Customer agent,
            Payment payment,
            @JsonbDateFormat("dd.MM.yyyy") LocalDate due) {
        public boolean isLarge() {
            return true;
        }
    }

    public record Change(int amount, String note) {
        public boolean isLarge() {
            return amount > 2;
        }
    }

    @MpregService("shop")
    public interface ShopApi {
        Order load();

        void note(String text);

        void decline();
    }

    @Singleton
    static class Shop {
        final List<String> notes = new CopyOnWriteArrayList<>();
        @Inject MpregClient mpreg;
        @Inject @MpregService ShopApi api;

        @MpregFunction("shop.load")
        public Order load() {
            return new Order("b1", true, null, new Customer(), null, new Card("c1"), DUE);
        }

        @MpregFunction("shop.note")
        public void note(String text) {
            notes.add(text);
        }

        @MpregFunction("shop.decline")
        public void decline() {
            throw new MpregRefusalException("Declined", "no");
        }

        @Transactional
        public void commit(Runnable work) {
            work.run();
        }
    }

    @Dependent
    static class SnakeCase {
        @Produces
        @MpregCodec
        JsonbConfig settings() {
            return new JsonbConfig()
                    .withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES);
        }
    }

    /** A codec with names of its own, of which MPREG knows nothing. */
    @Dependent
    @MpregCodec
    static class OwnCodec extends JsonCodec {
        @Override
        protected byte[] write(Object order) {
            return "{\"large\":true,\"booking\":\"b1\"}".getBytes(StandardCharsets.UTF_8);
        }

        @Override
        protected Object read(byte[] utf8, Type type) {
            return Codecs.plain().decode(Payload.json(utf8), type);
        }
    }

    private TestNode node;
    private Shop shop;
    private ShopApi api;
    private Flow flow;
    private Step<Order> order;

    private void deploy(String edition, Class<?>... codec) {
        node =
                TestNode.start(
                        Map.of("mpreg.client.compatibility", edition),
                        Stream.concat(Stream.of(Shop.class), Stream.of(codec))
                                .toArray(Class<?>[]::new));
        shop = node.bean(Shop.class);
        api = shop.api;
        flow = shop.mpreg.workflows().define("orders", "1");
        order = flow.call(api::load);
    }

    @AfterEach
    void stop() {
        flow.discard();
        node.close();
    }

    private WorkflowState run() {
        shop.commit(flow::start);
        return state();
    }

    private WorkflowState state() {
        node.advance(Duration.ofSeconds(5));
        return shop.mpreg.rpc().status("1").orElseThrow().state();
    }

    @Test
    void aConditionFindsAComputedValueAndAnAcronym() {
        deploy("0.4");
        flow.run(api::note, "large").when(order.field(Order::isLarge), true);
        flow.run(api::note, order.field(Order::buyer).field(Customer::getName))
                .when(order.field(Order::buyer).field(Customer::isPEP), true);
        run();
        assertThat(shop.notes).containsExactly("large", "Lee");
    }

    @Test
    void aNamingStrategyAppliesToConditionsAndCompensations() {
        deploy("0.4", SnakeCase.class);
        order.undo(api::note, order.field(Order::bookingId));
        flow.run(api::note, "review").when(order.field(Order::needsReview), true);
        flow.run(api::decline);
        assertThat(run()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(shop.notes).containsExactly("review", "b1");
    }

    @Test
    void aSignalMayLackAComponentAndHaveAComputedFieldOrATag() {
        deploy("0.4");
        Signal<Change> changed = Signal.of("changed", Change.class);
        Signal<Card> paid = Signal.of("paid", Card.class);
        flow.await(changed, Duration.ofDays(1));
        flow.await(paid, Duration.ofDays(1));
        run();

        assertThatThrownBy(() -> shop.mpreg.rpc().signal("1", "changed", new Card("c1")))
                .hasMessageContaining("does not fit the signal");
        shop.mpreg.workflows().signal("1", changed, new Change(3, null));
        shop.mpreg.workflows().signal("1", paid, new Card(null));

        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aSealedTypeHasTheFieldsOfAllItsCases() {
        deploy("0.5", SnakeCase.class);
        flow.run(api::note, order.field(Order::payment).field(Payment::accountId))
                .when(order.field(Order::payment), new Card("c1"));
        run();
        assertThat(shop.notes).containsExactly("c1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void anAbsentFieldIsNull(String edition) {
        deploy(edition);
        order.undo(api::note, order.field(Order::coupon));
        flow.run(api::note, order.field(Order::coupon));
        flow.run(api::note, "none").when(order.field(Order::coupon), null);
        flow.run(api::note, "exists").when(order.field(Order::coupon), Operator.EXISTS, null);
        flow.run(api::note, "booked").when(order.field(Order::bookingId), null);
        flow.run(api::note, order.field(Order::agent).field(Customer::getName));
        flow.run(api::decline);
        assertThat(run()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(shop.notes).containsExactly(null, "none", null, null);
    }

    @Test
    void aRequestKeepsThatRuleWithHeadersOfItsOwn() {
        deploy("0.4");
        flow.run(api::note, order.field(Order::coupon));
        shop.mpreg.rpc().submit(flow.request().headers(Headers.of("tenant", "a")));
        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void anUntypedGraphFailsForAnAbsentField() {
        deploy("0.4");
        shop.mpreg
                .rpc()
                .submit(
                        RpcRequest.of(
                                        Command.of("load", "shop.load"),
                                        Command.of(
                                                "note",
                                                "shop.note",
                                                Ref.to("load").field("coupon")))
                                .requestId("1")
                                .kind("orders"));
        assertThat(state()).isEqualTo(WorkflowState.FAILED);
    }

    @Test
    void aFieldThatIsNotWrittenIsRefused() {
        deploy("0.4");
        assertThatThrownBy(() -> order.field(Order::buyer).field(Customer::isHidden))
                .hasMessageContainingAll("does not write", "Customer::isHidden", "[PEP, surname]");
        assertThatThrownBy(() -> order.field(Order::coupon).field(String::isEmpty))
                .hasMessageContaining("does not write");
        assertThatThrownBy(() -> order.field(one -> one.coupon() + "!"))
                .hasMessageContaining("neither a getter");
    }

    @Test
    void theValueOfAConditionHasTheFormatOfItsField() {
        deploy("0.5");
        flow.run(api::note, "due").when(order.field(Order::due), DUE);
        Step<Void> other =
                flow.run(api::note, "other").when(order.field(Order::due), DUE.plusDays(1));
        run();
        assertThat(shop.notes).containsExactly("due");
        assertThatThrownBy(() -> other.when(order.field(Order::due), Operator.LESS, DUE))
                .hasMessageContaining("compares texts");
    }

    @Test
    void aRepeatedStartFindsTheWorkflowWithTheNamesOfTheLastRelease() {
        deploy("0.4", SnakeCase.class);
        Ref result = Ref.to("load");
        shop.mpreg
                .rpc()
                .submit(
                        RpcRequest.inOrder(
                                        Command.of("load", "shop.load")
                                                .compensate("shop.note", result.field("bookingId")),
                                        Command.of(
                                                        "note",
                                                        "shop.note",
                                                        result.field("buyer").field("surname"))
                                                .when(result.field("large"), Operator.EQUALS, true)
                                                .when(result.field("due"), Operator.EQUALS, DUE))
                                .requestId("1")
                                .kind("orders")
                                .onEnd(EndTarget.queue("done")));

        order.undo(api::note, order.field(Order::bookingId));
        flow.run(api::note, order.field(Order::buyer).field(Customer::getName))
                .when(order.field(Order::isLarge), true)
                .when(order.field(Order::due), DUE);
        assertThat(flow.onEnd(EndTarget.queue("done")).start()).isEqualTo("1");

        flow.run(api::note, "more");
        assertThatThrownBy(flow::start).hasMessageContaining("with the id '1'");
    }

    @Test
    void aCodecThatCannotTellKeepsItsNamesAndItsErrorWithAWarning() {
        deploy("0.4", OwnCodec.class);
        try (LogLines log = new LogLines("io.mpreg.api.spi")) {
            flow.run(api::note, "large").when(order.field(Order::isLarge), true);
            flow.run(api::note, order.field(Order::bookingId));
            assertThat(run()).isEqualTo(WorkflowState.FAILED);
            assertThat(shop.notes).containsExactly("large");
            assertThat(log.with("cannot tell")).hasSize(2);
        }
    }

    @Test
    void theNewestEditionRefusesWhatTheCodecCannotTell() {
        deploy("0.5", OwnCodec.class);
        assertThatThrownBy(() -> order.field(Order::isLarge))
                .hasMessageContaining("override ValueCodec.fields");
    }

    public record Paid(String order, String note) {}

    public record PaidLater(String order, String note, String currencyCode) {}

    public record Refunded(String order, String reason) {}

    private void awaitPayment(String edition, Class<?>... codec) {
        deploy(edition, codec);
        var paid = flow.await(Signal.of("paid", Paid.class), Duration.ofDays(1));
        flow.run(api::note, paid.field(Paid::order));
        run();
    }

    private void signal(Object payload) {
        shop.mpreg.rpc().signal("1", "paid", payload);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterVersionOfASignalMayLeaveAFieldNull(boolean inTransaction) {
        awaitPayment("0.6", SnakeCase.class);

        Runnable send = () -> signal(new PaidLater("o1", null, "EUR"));
        if (inTransaction) {
            shop.commit(send);
        } else {
            send.run();
        }

        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(shop.notes).containsExactly("o1");
    }

    @Test
    void aSignalOfAnotherTypeIsRefusedAlthoughItSharesAField() {
        awaitPayment("0.6");

        assertThatThrownBy(() -> signal(new Refunded("o1", null)))
                .hasMessageContaining("does not fit");
    }

    @Test
    void theRefusalInAnOlderEditionNamesTheOption() {
        awaitPayment("0.5");

        assertThatThrownBy(() -> signal(new PaidLater("o1", null, "EUR")))
                .hasMessageContaining("mpreg.client.signal-nulls=true");
    }

    @Test
    void aConditionTakesAWrittenNullForAnAbsentField() {
        deploy("0.5");
        var paid = flow.await(Signal.of("paid", Paid.class), Duration.ofDays(1));
        flow.run(api::note, "equal").when(paid, new Paid("1", null));
        run();

        shop.mpreg.rpc().signal("1", "paid", Payload.json("{\"order\":\"1\",\"note\":null}"));

        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(shop.notes).containsExactly("equal");
    }

    @Test
    void theNamesOfSignalsAndKindsMayHaveMarks() {
        deploy("0.5");
        flow.discard();
        flow = shop.mpreg.workflows().define("आदेश", "1");
        Signal<String> paid = Signal.of("भुगतान", String.class);
        flow.await(paid, Duration.ofDays(1));
        run();

        shop.mpreg.workflows().signal("1", paid, "yes");

        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
    }
}
