package io.mpreg.jms.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationsTest {

    private static final int[] ALPHABET =
            "ab2..*#%$ _/=\u00e9\u0301\u034f\ufe0f\u0915\u093f\ud83d\ude00".codePoints().toArray();

    @ParameterizedTest
    @CsvSource({
        "jms/orders.eu, jms/orders.eu, jms/orders.eu",
        "my orders, my%20orders, my%20orders",
        "$5 \u20ac, %245%20%E2%82%AC, %245%20%E2%82%AC",
        "100%, 100%, 100%",
        ".a..b., .a..b., %2Ea.%2Eb%2E",
        "a.*.#, a.%2A.%23, a.*.#",
        "a*.#b, a%2A.%23b, a%2A.%23b"
    })
    void aNameIsEscapedOnlyWhereItsGrammarNeedsIt(String name, String queue, String topic)
            throws JMSException {
        assertThat(Destinations.queue(name).nativeName()).isEqualTo(queue);
        assertThat(Destinations.topic(name).nativeName()).isEqualTo(topic);
        assertThat(Destinations.queue(name).getQueueName()).isEqualTo(name);
        assertThat(Destinations.topic(name).isPattern()).isEqualTo(topic.contains("*"));
    }

    @Test
    void everyNameFitsTheGrammarsAndAValidOneStaysAsItIs() throws JMSException {
        Random random = new Random(1);
        Map<String, String> parts = new HashMap<>();
        for (int i = 0; i < 2000; i++) {
            int[] points =
                    random.ints(1 + random.nextInt(6), 0, ALPHABET.length)
                            .map(index -> ALPHABET[index])
                            .toArray();
            String name = new String(points, 0, points.length);
            MpregTopic topic = Destinations.topic(name);

            assertFits(name, Destinations.queue(name).nativeName(), NameGrammar::checkQueue);
            assertFits(name, topic.nativeName(), TopicGrammar::checkPattern);
            assertThat(accepts(topic.nativeName(), TopicGrammar::checkTopic))
                    .isEqualTo(!topic.isPattern());
            assertThat(parts.computeIfAbsent(Destinations.escape(name), key -> name))
                    .isEqualTo(name);
        }
        assertThat(parts.keySet()).allMatch(part -> part.matches("[\\w%-]+"));
    }

    private static void assertFits(String name, String escaped, Consumer<String> grammar) {
        assertThatCode(() -> grammar.accept(escaped)).as(name).doesNotThrowAnyException();
        assertThat(escaped.equals(name)).as(name).isEqualTo(accepts(name, grammar));
    }

    private static boolean accepts(String name, Consumer<String> grammar) {
        try {
            grammar.accept(name);
            return true;
        } catch (MpregException e) {
            return false;
        }
    }

    @Test
    void aDestinationWithoutAUsableNameIsInvalid() {
        Queue nameless = () -> null;
        Destination neither = new Destination() {};
        Destination[] wrong = {
            null, nameless, neither, new MpregQueue(), new MpregTopic("a\ud83d"), new Temporary()
        };
        for (Destination destination : wrong) {
            assertThatThrownBy(() -> Destinations.of(destination))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageStartingWith("MPREG-1400: ");
        }
    }

    @Test
    void aForeignDestinationIsOursOfTheSameName() throws JMSException {
        Queue queue = () -> "a b";
        Topic topic = () -> "a b";

        assertThat(Destinations.of(queue))
                .isEqualTo(new MpregQueue("a%20b"))
                .hasSameHashCodeAs(new MpregQueue("a%20b"))
                .isNotEqualTo(Destinations.of(topic));
        assertThat(Destinations.of(topic)).isEqualTo(new MpregTopic("a b"));
    }

    @Test
    void aBeanSurvivesJndiAndSerialization() throws Exception {
        MpregQueue queue = new MpregQueue();
        queue.setQueueName("my orders");
        queue.setJson(true);
        MpregTopic topic = new MpregTopic();
        topic.setDestinationName("news.#");

        for (AdministeredDestination bean : new AdministeredDestination[] {queue, topic}) {
            Object found = NamingManager.getObjectInstance(bean.getReference(), null, null, null);
            assertThat(found).usingRecursiveComparison().withStrictTypeChecking().isEqualTo(bean);
            assertThat(copy(bean)).usingRecursiveComparison().isEqualTo(bean);
        }
    }

    @Test
    void onlyTheCreatorsHandleDeletesATemporaryDestination() throws Exception {
        AtomicInteger deletions = new AtomicInteger();
        MpregTemporaryQueue own = new MpregTemporaryQueue("t.1", deletions::incrementAndGet);

        Object replyTo = Destinations.ofAddress(Destinations.address(own)).orElseThrow();
        for (Object other : new Object[] {replyTo, copy(own)}) {
            assertThat(other).isEqualTo(own);
            assertThatThrownBy(((TemporaryQueue) other)::delete)
                    .isInstanceOf(jakarta.jms.IllegalStateException.class);
        }
        own.delete();

        assertThat(deletions).hasValue(1);
    }

    private static Object copy(Object object) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    private static final class Temporary implements TemporaryQueue {
        @Override
        public String getQueueName() {
            return "theirs";
        }

        @Override
        public void delete() {}
    }
}
