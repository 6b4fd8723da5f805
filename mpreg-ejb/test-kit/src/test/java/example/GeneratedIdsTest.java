package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Entities that are sent without their ids. The tests assign these, as a flush would. */
@Tag("slow")
public class GeneratedIdsTest {
    @Entity
    public static class Parcel {
        @Id @GeneratedValue long id;

        public long getId() {
            return id;
        }
    }

    /** A payload with a value that is computed from an id. */
    public static class Label {
        private final Parcel parcel;

        Label(Parcel parcel) {
            this.parcel = parcel;
        }

        public long getCheckDigits() {
            return parcel.id % 97;
        }
    }

    @ApplicationScoped
    static class Depot {
        @Inject MpregClient mpreg;

        @Inject
        @MpregTopic("parcels.{id}")
        Sender<Parcel> byId;

        @Transactional
        void commit(Consumer<MpregClient> work) {
            work.accept(mpreg);
        }

        @Transactional
        void send(String way) {
            Parcel parcel = new Parcel();
            switch (way) {
                case "computed" -> mpreg.queues().send("parcels", new Label(parcel));
                case "topic" -> byId.send(parcel);
                case "at once" ->
                        mpreg.queues()
                                .send(
                                        "parcels",
                                        QueueMessage.of(parcel)
                                                .transactions(TransactionMode.IGNORE));
                default -> {
                    mpreg.queues().send("parcels", parcel);
                    return;
                }
            }
            parcel.id = 7;
        }
    }

    private static TestNode start(String edition) {
        return TestNode.start(Map.of("mpreg.client.compatibility", edition), Depot.class);
    }

    private static Stream<String> arrived(TestNode node) {
        node.settle();
        return node.client().queues().browse("parcels", 1000).stream()
                .map(one -> one.payload().text());
    }

    @ParameterizedTest
    @CsvSource({
        "computed, computed from the id",
        "topic, part of the topic",
        "at once, sent at once",
        "unstored, has not stored"
    })
    void theSenderIsToldOfAnIdThatCannotBeSupplied(String way, String reason) {
        try (TestNode node = start("0.6")) {
            assertThatThrownBy(() -> node.bean(Depot.class).send(way))
                    .hasStackTraceContaining(reason);
        }
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger("io.mpreg.api.cdi.transaction.EntityIds");
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
        try (TestNode node = start("0.5")) {
            node.bean(Depot.class).send(way);
            node.bean(Depot.class).send(way);

            assertThat(warnings).singleElement().asString().contains("Parcel.id", reason);
            if (!way.equals("topic")) {
                assertThat(arrived(node)).hasSize(2).allMatch(text -> text.endsWith(":0}"));
            }
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void aTransactionThatWouldBePreparedInPartsWaitsForItsIdsAndKeepsItsOrder() {
        List<Parcel> parcels = Stream.generate(Parcel::new).limit(500).toList();
        try (TestNode node = start("0.6")) {
            node.bean(Depot.class)
                    .commit(
                            mpreg -> {
                                parcels.forEach(parcel -> mpreg.queues().send("parcels", parcel));
                                IntStream.range(0, 500).forEach(n -> parcels.get(n).id = n + 1L);
                            });

            assertThat(arrived(node))
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, 500)
                                    .mapToObj(n -> "{\"id\":" + n + "}")
                                    .toList());
        }
    }
}
