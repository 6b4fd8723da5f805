package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.jcache.cache.MpregJCache;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/** Equal keys are one entry, and others never are. */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "serial"}) // applications have such keys
class KeysTest extends OneNodeCase {

    record Pair(Object first, Object second) implements Serializable {}

    record Request(String user, long at) implements Serializable {
        @Override
        public boolean equals(Object other) {
            return other instanceof Request that && user.equalsIgnoreCase(that.user);
        }

        @Override
        public int hashCode() {
            return user.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    /** A key that compares a text which it computes once, and has a label outside of equals. */
    static class Lazy implements Serializable {
        private String both;
        private final String left;
        private final int right;
        private int hash;
        final Object label;

        Lazy(String left, int right, Object label) {
            this.left = left;
            this.right = right;
            this.label = label;
        }

        String both() {
            if (both == null) {
                both = left + "/" + right;
            }
            return both;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Lazy that && both().equals(that.both());
        }

        @Override
        public int hashCode() {
            if (hash == 0) {
                hash = both().hashCode();
            }
            return hash;
        }
    }

    static final class Special extends Lazy {
        final long extra = 5;

        Special(String left, int right) {
            super(left, right, null);
        }
    }

    /** A key whose state is transient, and whose hash code is that of a class and an enum. */
    static final class Packed implements Serializable {
        private transient int number;
        private transient int hash;

        Packed(int number) {
            set(number);
        }

        private void set(int value) {
            number = value;
            hash = Objects.hash(getClass(), TimeUnit.DAYS, value);
        }

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.writeInt(number);
        }

        private void readObject(ObjectInputStream in) throws IOException {
            set(in.readInt());
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Packed that && hash == that.hash && number == that.number;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static final class Owner implements Serializable {
        final long id;
        final List<Order> orders = new ArrayList<>();

        Owner(long id) {
            this.id = id;
        }
    }

    /** A key that compares one field of an object without equals, which refers back to it. */
    static final class Order implements Serializable {
        final Owner owner;

        Order(long id, int copies) {
            owner = new Owner(id);
            owner.orders.addAll(Collections.nCopies(copies, this));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Order that && owner.id == that.owner.id;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(owner.id);
        }
    }

    private static Map<Object, Object> table(int capacity) {
        Map<Object, Object> map = new HashMap<>(capacity);
        IntStream.range(0, 20).forEach(i -> map.put(i * 37, "v"));
        return map;
    }

    private static Lazy hashed(Lazy key) {
        assertThat(key.hashCode()).isNotZero();
        return key;
    }

    /** Returns groups of equal keys; keys of different groups are unequal. */
    private static List<List<Object>> groups() {
        String shared = "same";
        String longText = "x".repeat(600);
        return List.of(
                List.of("1"),
                List.of(1),
                List.of(1L),
                List.of((short) 1),
                List.of((byte) 1),
                List.of('1'),
                List.of(1.0),
                List.of(1.0f),
                List.of(0.0),
                List.of(-0.0),
                List.of(true),
                List.of(BigInteger.ONE),
                List.of(new BigDecimal("1.0")),
                List.of(new BigDecimal("1.00")),
                List.of(BigInteger.TEN.pow(600)),
                List.of(""),
                List.of("%"),
                List.of("%int:1"),
                List.of("%text:"),
                List.of("%turn:1"),
                List.of("a.#.*"),
                List.of("?"),
                List.of("\ud800"),
                List.of("\ud801"),
                List.of("\ud83d\ude00"),
                List.of("\0\n"),
                List.of(longText + "a"),
                List.of(longText + "b"),
                List.of(new UUID(1, 2)),
                List.of(TimeUnit.DAYS),
                List.of(TimeUnit.HOURS),
                List.of(int.class),
                List.of(LocalDate.of(2026, 1, 1)),
                List.of(URI.create("urn:a")),
                List.of(URI.create("urn:b")),
                List.of(new Date(5), new java.sql.Date(5)),
                List.of(
                        new Pair(shared, shared),
                        new Pair(shared, String.valueOf(shared.toCharArray()))),
                List.of(new Pair("ab", "c")),
                List.of(new Pair("a", "bc")),
                List.of(new Pair("A", "bc")),
                List.of(new Pair(null, 0)),
                List.of(new Pair(0, null)),
                List.of(new Pair(null, null)),
                List.of(
                        List.of(1, 2),
                        new ArrayList<>(List.of(1, 2)),
                        new LinkedList<>(List.of(1, 2))),
                List.of(List.of(2, 1)),
                List.of(List.of(1L, 2L)),
                List.of(List.of(List.of(1), 2)),
                List.of(
                        Set.of(1, 2),
                        new TreeSet<>(Set.of(1, 2)),
                        new LinkedHashSet<>(List.of(2, 1))),
                List.of(table(1), table(4096), new TreeMap<>(table(1))),
                List.of(new Request("ann", 1), new Request("ann", 2), new Request("ANN", 3)),
                List.of(new Request("bob", 1)),
                List.of(Set.of(new Request("ann", 1)), Set.of(new Request("Ann", 2))),
                List.of(new Lazy("a", 1, "one"), hashed(new Lazy("a", 1, 2)), new Special("a", 1)),
                List.of(new Lazy("a", 2, "one")),
                List.of(hashed(new Lazy("b", 1, "one"))),
                List.of(new Packed(1)),
                List.of(new Packed(2)),
                List.of(new Order(1, 0), new Order(1, 3)),
                List.of(new Order(2, 0)),
                List.of(
                        new SimpleKey(1, new Request("ann", 1), new int[] {1}),
                        new SimpleKey(1, new Request("ann", 2), new int[] {1})),
                List.of(new SimpleKey(1, new Request("ann", 1), new int[] {2})),
                List.of(SimpleKey.EMPTY));
    }

    @Test
    void equalKeysAreOneEntryAndUnequalOnesNever() {
        List<List<Object>> groups = groups();
        Cache<Object, Object> writer = Managers.untyped(managers.at(node.url(), null), "keys");
        for (int i = 0; i < groups.size(); i++) {
            assertThat(writer.putIfAbsent(groups.get(i).get(0), i)).as("group %d", i).isTrue();
        }

        for (int variant = 0; variant < 3; variant++) {
            Cache<Object, Object> reader = fresh("keys");
            for (int i = 0; i < groups.size(); i++) {
                List<Object> group = groups.get(i);
                assertThat(reader.get(group.get(variant % group.size())))
                        .as("variant %d", variant)
                        .isEqualTo(i);
            }
        }
        Cache<Object, Object> walker = fresh("keys");
        assertThat(walker)
                .hasSize(groups.size())
                .allSatisfy(
                        entry ->
                                assertThat(entry.getKey())
                                        .isEqualTo(groups.get((Integer) entry.getValue()).get(0)));
        assertThat(Managers.unreadable(writer)).isZero();
    }

    @Test
    void theNamesOfKeysAreTheSameInEveryJvmAndRelease() {
        Cache<Object, Object> cache = fresh("names");
        Stream.of(
                        "eu.apple",
                        17L,
                        17,
                        new Pair(TimeUnit.DAYS, Set.of(String.class, "a")),
                        new Packed(1))
                .forEach(key -> cache.put(key, "v"));

        assertThat(keysOf("names"))
                .containsExactly(
                        "%KeysTest$Packed=96TbhEkAN6JKVq2mmFKDJ30msQ6Jk87W9GjPH9qbzo8",
                        "%KeysTest$Pair=6ON_JpNY6tRK30aWczuBrhOrGyNyKMH5Mp0Top-SewQ",
                        "%int:17",
                        "%long:17",
                        "eu.apple");
        assertThat(region("names").get("%long:17", String.class)).contains("v");
    }

    @Test
    void aKeyThatChangesAfterItsUseLeavesTheEntryAlone() {
        Cache<Object, Object> cache = fresh("mutable");
        List<Integer> key = new ArrayList<>(List.of(0, 31));
        cache.put(key, "v");
        key.set(0, 1);
        key.set(1, 0);

        assertThat(cache.get(key)).isNull();
        assertThat(cache.get(List.of(0, 31))).isEqualTo("v");
    }

    @Test
    void aKeyThatCouldNeverBeFoundIsRefusedWithTheRemedy() {
        Cache<Object, Object> cache = fresh("refused");

        assertThatThrownBy(() -> cache.put(new Pair(new Owner(1), 1), "v"))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-2002", "KeysTest$Pair", "equals and hashCode");
        assertThatThrownBy(() -> cache.get(List.of(new Object())))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-2002", "java.lang.Object is not Serializable");
        Object deep =
                Stream.<Object>iterate(1, inner -> new Pair(inner, 1))
                        .skip(150)
                        .findFirst()
                        .orElseThrow();
        assertThatThrownBy(() -> cache.get(deep))
                .hasMessageContainingAll("MPREG-2002", "100 objects deep");
    }

    @Test
    void everyCacheNameHasARegionOfItsOwn() {
        CacheManager manager = managers.local("mpreg.prefix", "shop.");
        List<String> names =
                List.of(
                        "com.shop.Order",
                        "Order$Line",
                        "my cache",
                        "my%20cache",
                        "",
                        "?",
                        "\ud800",
                        "a:b,*\"=\n",
                        "n".repeat(200) + 1,
                        "n".repeat(200) + 2,
                        "\ud83d\ude00".repeat(60),
                        "Bücher");
        List<String> regions = new ArrayList<>();
        for (String name : names) {
            Cache<Object, Object> cache =
                    manager.createCache(
                            name, new MutableConfiguration<>().setStatisticsEnabled(true));
            assertThat(cache.putIfAbsent("k", "v")).as(name).isTrue();
            regions.add(cache.unwrap(MpregJCache.class).region());
        }

        assertThat(regions)
                .startsWith("shop.com.shop.Order", "shop.Order%24Line", "shop.my%20cache")
                .endsWith("shop.Bücher");
    }
}
