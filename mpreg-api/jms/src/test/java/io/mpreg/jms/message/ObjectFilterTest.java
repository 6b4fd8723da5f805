package io.mpreg.jms.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.jms.destination.MpregQueue;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectFilterTest {

    private static final AtomicInteger READS = new AtomicInteger();

    record Order(String item) implements Serializable {}

    static final class Counted implements Serializable {
        private static final long serialVersionUID = 1L;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            READS.incrementAndGet();
        }
    }

    private static Payload serialized(Serializable object) throws JMSException {
        ObjectMessage message = new MpregObjectMessage(ObjectFilter.DEFAULT);
        message.setObject(object);
        return Transit.payload(message);
    }

    private static ObjectMessage received(Payload payload, String patterns) {
        return (ObjectMessage)
                Transit.receive(
                        payload, Headers.of(JmsHeaders.BODY, "object"), ObjectFilter.of(patterns));
    }

    @Test
    void valuesAndCollectionsOfTheJdkPassByDefault() throws JMSException {
        HashMap<String, Object> values =
                new HashMap<>(
                        Map.of(
                                "list", List.of(1, 2L, 'c', BigDecimal.TEN),
                                "set", new HashSet<>(IntStream.range(0, 3000).boxed().toList()),
                                "time", Instant.EPOCH,
                                "id", new UUID(1, 2),
                                "queue", new MpregQueue("q")));

        assertThat(received(serialized(values), "").getObject()).isEqualTo(values);
        assertThat(received(serialized(new byte[9000]), "").getBody(byte[].class)).hasSize(9000);
    }

    @Test
    void noCodeOfARefusedClassRunsAndItsMessageCanStillBeSentOn() throws JMSException {
        Payload payload = serialized(new ArrayList<>(List.of(new Counted())));
        ObjectMessage message = received(payload, "");

        assertThatThrownBy(message::getObject)
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContainingAll(
                        "MPREG-2002", Counted.class.getName(), "mpreg.jms.object-filter");
        assertThat(message.isBodyAssignableTo(Object.class)).isFalse();
        assertThat(Transit.payload(message)).isEqualTo(payload);
        assertThat(READS).hasValue(0);
    }

    @Test
    void theApplicationAllowsItsClassesAndRefusesOthers() throws JMSException {
        Payload order = serialized(new Order("tea"));

        assertThat(received(order, "a.B; io.mpreg.jms.message.*").getObject())
                .isEqualTo(new Order("tea"));
        assertThatThrownBy(received(serialized(new UUID(1, 2)), "!java.util.UUID")::getObject)
                .isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> ObjectFilter.of("maxdepth=deep"))
                .isInstanceOf(IllegalArgumentException.class);

        System.setProperty(ObjectFilter.PROPERTY, "io.mpreg.jms.**");
        try {
            assertThat(received(order, "").getObject()).isEqualTo(new Order("tea"));
            assertThatThrownBy(received(order, "!io.**")::getObject)
                    .isInstanceOf(MessageFormatException.class);
        } finally {
            System.clearProperty(ObjectFilter.PROPERTY);
        }
    }

    @Test
    void anObjectThatTheApplicationHasSetIsASnapshotThatNeedsNoFilter() throws JMSException {
        ArrayList<Order> orders = new ArrayList<>(List.of(new Order("tea")));
        ObjectMessage message = new MpregObjectMessage(ObjectFilter.DEFAULT);
        message.setObject(orders);
        orders.clear();

        assertThat(message.getObject()).isEqualTo(List.of(new Order("tea")));
        assertThatThrownBy(() -> message.setObject(new ArrayList<>(List.of(new Object()))))
                .isInstanceOf(MessageFormatException.class);
    }

    @Test
    void theDepthIsLimitedUntilTheApplicationRaisesIt() throws JMSException {
        Object[] nested = {};
        for (int i = 0; i < 40; i++) {
            nested = new Object[] {nested};
        }
        Payload payload = serialized(nested);

        assertThatThrownBy(received(payload, "")::getObject).hasMessageContaining("depth 33");
        assertThat(received(payload, "maxdepth=50").getObject()).isEqualTo(nested);
    }

    @Test
    void anArrayThatIsLongerThanItsMessageIsNotAllocated() throws JMSException {
        Payload payload = serialized(new long[0]);
        ByteBuffer.wrap(payload.bytes()).putInt(payload.size() - 4, Integer.MAX_VALUE - 8);

        assertThatThrownBy(received(payload, "*")::getObject)
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContaining("longer than its message");
    }

    @Test
    void bytesThatAreNoObjectAreRefusedWhenTheyAreRead() {
        ObjectMessage message =
                received(new Payload(MpregObjectMessage.SERIALIZED, new byte[] {1, 2, 3, 4}), "");

        assertThatThrownBy(message::getObject).isInstanceOf(MessageFormatException.class);
    }

    @Test
    void classesComeFromTheContextClassLoader() throws JMSException {
        List<String> asked = new ArrayList<>();
        ObjectMessage message = received(serialized(new Order("tea")), "*");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(
                new ClassLoader(before) {
                    @Override
                    public Class<?> loadClass(String name) throws ClassNotFoundException {
                        asked.add(name);
                        return super.loadClass(name);
                    }
                });
        try {
            assertThat(message.getObject()).isEqualTo(new Order("tea"));
        } finally {
            thread.setContextClassLoader(before);
        }

        assertThat(asked).contains(Order.class.getName());
    }

    @Test
    void calendarsAndMixedListsPassByDefault() throws JMSException {
        ArrayList<Object> values =
                new ArrayList<>(
                        List.of(
                                new GregorianCalendar(TimeZone.getTimeZone("Europe/Berlin")),
                                Arrays.<Serializable>asList(1, "a"),
                                Arrays.<Comparable<?>>asList(1, "a"),
                                Arrays.<CharSequence>asList("a"),
                                new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));

        assertThat(received(serialized(values), "").getObject()).isEqualTo(values);
    }

    @Test
    void commasAndLineBreaksSeparatePatternsToo() throws JMSException {
        Payload order = serialized(new Order("tea"));

        for (String patterns : List.of("a.B,io.mpreg.**", "a.*\r\n io.mpreg.**; maxdepth = 5")) {
            assertThat(received(order, patterns).getObject()).isEqualTo(new Order("tea"));
        }
        assertThatThrownBy(received(order, "! io.mpreg.**, *")::getObject)
                .hasMessageContaining("filter refuses");
    }

    @Test
    void aMalformedSystemPropertyIsNamed() throws JMSException {
        ObjectMessage message = received(serialized("tea"), "");
        System.setProperty(ObjectFilter.PROPERTY, "maxdepth=deep");
        try {
            assertThatThrownBy(message::getObject)
                    .isInstanceOf(MessageFormatException.class)
                    .hasMessageContainingAll(ObjectFilter.PROPERTY, "deep");
        } finally {
            System.clearProperty(ObjectFilter.PROPERTY);
        }
    }

    /** An interface of which an application has its own copy. */
    public interface Priced {}

    record Handler() implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return "a proxy";
        }
    }

    /** The loader of an application that has {@link Priced}, and a broken {@link Order}. */
    private static final class Application extends ClassLoader {
        Application() throws IOException {
            super(ObjectFilterTest.class.getClassLoader());
            try (InputStream in =
                    Priced.class.getResourceAsStream("ObjectFilterTest$Priced.class")) {
                byte[] code = in.readAllBytes();
                defineClass(Priced.class.getName(), code, 0, code.length);
            }
        }

        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            if (name.equals(Order.class.getName())) {
                throw new NoClassDefFoundError("com/example/Base");
            }
            return super.loadClass(name);
        }

        <T> T call(Callable<T> work) throws Exception {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(this);
            try {
                return work.call();
            } finally {
                thread.setContextClassLoader(before);
            }
        }
    }

    @Test
    void aProxyHasTheInterfacesOfTheApplicationThatReadsIt() throws Exception {
        Object proxy =
                Proxy.newProxyInstance(
                        Priced.class.getClassLoader(),
                        new Class<?>[] {Priced.class},
                        new Handler());
        ObjectMessage message =
                received(
                        serialized((Serializable) proxy),
                        "io.mpreg.**;java.lang.reflect.Proxy;jdk.proxy*");

        for (Application reader : List.of(new Application(), new Application())) {
            assertThat(reader.call(message::getObject).getClass().getInterfaces())
                    .containsExactly(reader.loadClass(Priced.class.getName()));
        }
        assertThatThrownBy(received(serialized((Serializable) proxy), "")::getObject)
                .hasMessageContainingAll("filter refuses", "Priced");
    }

    @Test
    void aClassThatCannotBeLinkedIsAnUnreadableBody() throws Exception {
        ObjectMessage message = received(serialized(new Order("tea")), "*");

        assertThatThrownBy(() -> new Application().call(message::getObject))
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContaining("com/example/Base");
    }
}
