package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.JsonCodec;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.client.RemoteOptions;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.config.PropertyNamingStrategy;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Currency;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples of the how-to on payloads. */
class PayloadGuideTest {
    private static final Path PAGE = Path.of("../../docs/how-to/payloads.md");
    private static final Jsonb mapper =
            JsonbBuilder.create(
                    new JsonbConfig()
                            .withPropertyNamingStrategy(PropertyNamingStrategy.UPPER_CAMEL_CASE));
    private static final Queue<Order> shipped = new LinkedBlockingDeque<>();

    record Order(String id, BigDecimal total, Currency currency, LocalDate due) {}

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Invoice(int days) implements Payment {}

    record Letter(String to, Locale language, Integer copies) {
        Letter {
            language = language == null ? Locale.ENGLISH : language;
            copies = copies == null ? 1 : copies;
        }
    }

    public interface Money {
        long cents();
    }

    public record Price(Money netAmount) {}

    public record Seat(int row) {}

    public static class MoneyAdapter implements JsonbAdapter<Money, Long> {
        @Override
        public Long adaptToJson(Money money) {
            return money.cents();
        }

        @Override
        public Money adaptFromJson(Long cents) {
            return () -> cents;
        }
    }

    @ApplicationScoped
    static class Shipping {
        @MpregConsumer(queue = "orders")
        void ship(Order order) {
            shipped.add(order);
        }
    }

    @ApplicationScoped
    static class Prices {
        @MpregFunction("price")
        Price price(Money money) {
            return new Price(money);
        }
    }

    @ApplicationScoped
    static class Seats {
        @MpregFunction("next")
        Seat next(Seat seat) {
            return new Seat(seat.row() + 1);
        }
    }

    @ApplicationScoped
    static class PayloadSettings {
        @Produces
        @MpregCodec
        JsonbConfig settings() {
            return new JsonbConfig()
                    .withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES)
                    .withAdapters(new MoneyAdapter());
        }
    }

    @Dependent
    @MpregCodec
    static class LibraryCodec extends JsonCodec {
        @Override
        protected byte[] write(Object value) {
            return mapper.toJson(value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        protected Object read(byte[] utf8, Type type) {
            return mapper.fromJson(new String(utf8, StandardCharsets.UTF_8), type);
        }
    }

    @Test
    void everyExampleIsInThisFile() throws Exception {
        String source =
                compact(Files.readString(Path.of("src/test/java/example/PayloadGuideTest.java")));
        assertThat(
                        Pattern.compile("(?s)```java(.*?)```")
                                .matcher(Files.readString(PAGE))
                                .results()
                                .map(block -> compact(block.group(1))))
                .isNotEmpty()
                .allMatch(source::contains);
    }

    private static String compact(String code) {
        return code.replaceAll("static |\\s", "");
    }

    @Test
    void aRecordArrivesWithTheJsonThatThePageShows() throws Exception {
        try (TestNode node = TestNode.start(Shipping.class);
                JsonbCodec codec = new JsonbCodec()) {
            MpregClient mpreg = node.bean(MpregClient.class);
            mpreg.queues()
                    .send(
                            "orders",
                            new Order(
                                    "A-17",
                                    new BigDecimal("49.90"),
                                    Currency.getInstance("EUR"),
                                    LocalDate.of(2027, 1, 31)));
            node.settle();
            Order order = shipped.remove();
            assertThat(Files.readAllLines(PAGE))
                    .contains(codec.encode(order).text(), codec.encode(new Invoice(30)).text());
            assertThat(codec.<Letter>decode(Payload.json("{\"to\":\"a\"}"), Letter.class))
                    .isEqualTo(new Letter("a", Locale.ENGLISH, 1));
        }
    }

    @Test
    void suppliedSettingsActAndTheirAdaptedTypesDeploy() throws Exception {
        assertThat(call("price", (Money) () -> 5, PayloadSettings.class, Prices.class))
                .isEqualTo("{\"net_amount\":5}");
    }

    @Test
    void aSuppliedCodecActs() throws Exception {
        assertThat(call("next", new Seat(1), LibraryCodec.class, Seats.class))
                .isEqualTo("{\"Row\":2}");
    }

    private String call(String function, Object argument, Class<?>... beans) throws Exception {
        try (TestNode node = TestNode.start(beans)) {
            return node.client().rpc().call(function, argument).payload().text();
        }
    }

    @Test
    void aRemoteClientTakesSettings() {
        RemoteOptions options = RemoteOptions.to("ws://127.0.0.1/mpreg/ws");
        JsonbCodec codec = new JsonbCodec(new JsonbConfig().withAdapters(new MoneyAdapter()));
        options = options.codec(codec);
        try (codec) {
            assertThat(options.codec().orElseThrow().encode(new Price(() -> 5)).text())
                    .isEqualTo("{\"netAmount\":5}");
        }
    }
}
