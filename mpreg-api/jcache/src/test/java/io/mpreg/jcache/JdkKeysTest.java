package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.URI;
import java.util.BitSet;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.management.ObjectName;
import javax.xml.namespace.QName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JdkKeysTest extends OneNodeCase {
    static Stream<List<Object>> equalEqualAndOther() throws Exception {
        Calendar byMillis = new GregorianCalendar();
        byMillis.setTimeInMillis(new GregorianCalendar(2027, Calendar.MAY, 17).getTimeInMillis());
        BitSet roomy = new BitSet(1_000);
        roomy.set(0);
        return Stream.of(
                List.of(
                        new GregorianCalendar(2027, Calendar.MAY, 17),
                        byMillis,
                        new GregorianCalendar(2027, Calendar.MAY, 18)),
                List.of(
                        URI.create("HTTP://Shop.example/a%2f"),
                        URI.create("http://shop.example/a%2F"),
                        URI.create("http://shop.example/A%2F")),
                List.of(
                        InetAddress.getByAddress("a", new byte[4]),
                        InetAddress.getByAddress(new byte[4]),
                        InetAddress.getLoopbackAddress()),
                List.of(roomy, BitSet.valueOf(new long[] {1}), new BitSet()),
                List.of(new QName("urn:a", "b", "x"), new QName("urn:a", "b", "y"), new QName("b")),
                List.of(
                        new ObjectName("a:b=1,c=2"),
                        new ObjectName("a:c=2,b=1"),
                        new ObjectName("a:b=1")));
    }

    @ParameterizedTest
    @MethodSource("equalEqualAndOther")
    void equalKeysOfTwoServersAreOneEntry(List<Object> keys) {
        Cache<Object, Object> one = server();
        one.put(keys.get(0), "a");
        one.put(keys.get(2), "b");

        server().remove(keys.get(1));

        assertThat(one).extracting(Cache.Entry::getValue).containsExactly("b");
    }

    private Cache<Object, Object> server() {
        return Managers.untyped(
                managers.at(null, new ClassLoader(getClass().getClassLoader()) {}), "keys");
    }
}
