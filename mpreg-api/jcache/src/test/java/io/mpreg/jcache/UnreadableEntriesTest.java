package io.mpreg.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.jcache.codec.EntryCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.configuration.MutableConfiguration;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry that this application cannot or must not read is a miss. */
class UnreadableEntriesTest extends OneNodeCase {
    private static final String RAN = "mpreg-test.ran";

    @TempDir Path folder;

    /** Compiles a version of the class {@code Item} into a folder or a jar, and returns that. */
    private Path compiled(String name, String members) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(name + "-classes"));
        Path source =
                Files.writeString(
                        classes.resolve("Item.java"),
                        "public class Item implements java.io.Serializable { private static final long serialVersionUID = 1; "
                                + members
                                + " }");
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-proc:none",
                                        "-cp",
                                        classes.toString(),
                                        source.toString()))
                .isZero();
        if (!name.endsWith(".jar")) {
            return classes;
        }
        try (JarOutputStream jar =
                new JarOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            jar.putNextEntry(new JarEntry("Item.class"));
            Files.copy(classes.resolve("Item.class"), jar);
        }
        return folder.resolve(name);
    }

    private Cache<Object, Object> application(Path classes, String... properties)
            throws IOException {
        ClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()});
        return Managers.untyped(managers.at(null, loader, properties), "items");
    }

    private static Object item(Cache<?, ?> cache) throws ReflectiveOperationException {
        return cache.getCacheManager()
                .getClassLoader()
                .loadClass("Item")
                .getConstructor()
                .newInstance();
    }

    @Test
    @Tag("slow")
    void aClassThatHasChangedIsAMissOnWhichEveryOperationGoesOn() throws Exception {
        Path first = compiled("v1", "int price = 1;");
        Cache<Object, Object> before = application(first);
        Cache<Object, Object> after = application(compiled("v2", "String price = \"1\";"));
        for (int key = 0; key < 7; key++) {
            before.put(key, item(before));
        }
        assertThat(application(first).get(0)).isNotNull();

        assertThat(after.get(0)).isNull();
        assertThat(Managers.unreadable(after)).isOne();
        assertThat(after.containsKey(0)).isFalse();
        assertThat(after).isEmpty();
        assertThat(after.replace(0, "x")).isFalse();
        assertThat(after.remove(0, "x")).isFalse();
        assertThat(after.putIfAbsent(1, item(after))).isTrue();
        assertThat(after.getAndPut(2, "new")).isNull();
        assertThat(after.remove(3)).isFalse();
        boolean existed =
                after.invoke(
                        4,
                        (entry, none) -> {
                            boolean exists = entry.exists();
                            entry.setValue("new");
                            return exists;
                        });

        assertThat(existed).isFalse();
        assertThat(after.getAll(Set.of(0, 1, 2, 3, 4))).containsOnlyKeys(1, 2, 4);
        assertThat(before.getAll(Set.of(0, 1, 2, 3, 4))).containsOnlyKeys(0, 2, 4);
        assertThat(fresh("items").get(5)).as("without the class").isNull();
    }

    @Test
    void aClassOfALibraryRunsOnlyIfItIsAllowedOrWasWrittenHere() throws Exception {
        Path library =
                compiled("library.jar", "static { System.setProperty(\"" + RAN + "\", \"yes\"); }");
        Cache<Object, Object> writer = application(library);
        writer.put("k", List.of(item(writer)));
        System.clearProperty(RAN);
        Cache<Object, Object> reader = application(library);

        try (LogLines log = new LogLines("io.mpreg.jcache", line -> {})) {
            assertThat(reader.get("k")).isNull();
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("MPREG-2002", "refuses Item", "mpreg.object-filter");
        }
        for (Runnable conditional :
                List.<Runnable>of(
                        () -> reader.putIfAbsent("k", 1),
                        () -> reader.replace("k", 1),
                        () -> reader.remove("k", 1),
                        () -> reader.invoke("k", (entry, none) -> entry.exists()))) {
            assertThatThrownBy(conditional::run)
                    .isInstanceOf(CacheException.class)
                    .hasMessageContainingAll("MPREG-2002", "refuses Item", "mpreg.object-filter");
        }
        writer.putAll(Map.of(1, writer.get("k"), 2, writer.get("k")));
        reader.put(1, "replaced");
        reader.remove(2);
        assertThat(writer.getAll(Set.of(1, 2))).isEqualTo(Map.of(1, "replaced"));
        assertThat(System.getProperty(RAN)).isNull();

        assertThat(writer.get("k")).isNotNull();
        assertThat(application(library, "mpreg.object-filter", " com.shop.**, Item ").get("k"))
                .isNotNull();
        reader.getCacheManager()
                .createCache(
                        "typed",
                        new MutableConfiguration<>()
                                .setTypes(Object.class, asObjects(item(reader).getClass())));
        assertThat(reader.get("k")).isNotNull();
        System.clearProperty(RAN);
    }

    @SuppressWarnings("unchecked") // the class is not known to the compiler
    private static Class<Object> asObjects(Class<?> type) {
        return (Class<Object>) type;
    }

    @Test
    void aClassThatThePatternsRefuseIsNeitherReadNorWritten() {
        fresh("strict").put("k", new KeysTest.Pair(1, 2));
        Cache<Object, Object> strict =
                fresh("strict", "mpreg.object-filter", "java.lang.*;java.util.*;!*");

        assertThat(strict.get("k")).isNull();
        assertThatThrownBy(() -> strict.put("k", new KeysTest.Pair(1, 2)))
                .isInstanceOf(CacheException.class)
                .hasMessageContainingAll("MPREG-2002", "KeysTest$Pair", "mpreg.object-filter");
        strict.put("k", new HashMap<>(Map.of(1, new long[] {1})));
        assertThat(strict.containsKey("k")).isTrue();
    }

    @Test
    void theBytesOfOtherClientsAreMissesWithACounterAndABoundedLog() throws IOException {
        Cache<Object, Object> cache = fresh("foreign");
        cache.put(List.of(1), "v");
        String digest = keysOf("foreign").get(0);
        Payload keyed = region("foreign").get(digest).orElseThrow().payload();
        ByteArrayOutputStream serialized = new ByteArrayOutputStream();
        new ObjectOutputStream(serialized).writeObject(List.of(1));
        List<Payload> foreign =
                new ArrayList<>(
                        List.of(
                                Payload.json("{\"a\":1}"),
                                Payload.json("17"),
                                Payload.NULL,
                                keyed,
                                new Payload("image/png", new byte[] {'B', 1}),
                                new Payload(
                                        "application/x-java-serialized-object",
                                        serialized.toByteArray())));
        Stream.of("", "K", "K\177\177\177\177x", "J1", "?12345678", "O", "Op", "Osr")
                .forEach(text -> foreign.add(ours(text.getBytes(StandardCharsets.UTF_8))));

        try (LogLines log = new LogLines("io.mpreg.jcache", line -> {})) {
            for (Payload payload : foreign) {
                region("foreign").put("secret", payload);
                assertThat(cache.get("secret")).as("%s", payload).isNull();
            }
            assertThat(Managers.unreadable(cache)).isEqualTo(14);
            assertThat(log.lines()).hasSize(4).noneMatch(line -> line.contains("secret"));

            region("foreign").put("%int:x", "v");
            region("foreign").put("%int:+1", "v");
            region("foreign").put("%List=copied", keyed);
            assertThat(cache).extracting(Cache.Entry::getKey).containsExactly(List.of(1));

            cache.put(List.of(2), "other");
            region("foreign")
                    .put(
                            keysOf("foreign").stream()
                                    .filter(key -> key.length() > 40 && !key.equals(digest))
                                    .findAny()
                                    .orElseThrow(),
                            keyed);
            assertThat(cache.get(List.of(2))).isNull();
        }
    }

    private static Payload ours(byte[] bytes) {
        return new Payload(EntryCodec.CONTENT_TYPE, bytes);
    }

    @Test
    void aValueOfAnotherTypeIsAMiss() {
        fresh("typed").put("k", 17);

        assertThat(
                        managers.local()
                                .createCache(
                                        "typed",
                                        new MutableConfiguration<String, Long>()
                                                .setTypes(String.class, Long.class))
                                .get("k"))
                .isNull();
    }

    @Test
    @Tag("slow")
    void noDamageToAnEntryFailsARead() {
        Cache<Object, Object> cache = fresh("damaged");
        cache.put(
                "k",
                new HashMap<>(
                        Map.of(
                                "a",
                                new KeysTest.Pair(new int[] {1}, TimeUnit.DAYS),
                                "b",
                                List.of(LocalDate.of(2026, 1, 1)))));
        byte[] whole = region("damaged").get("k").orElseThrow().payload().bytes();

        try (LogLines log = new LogLines("io.mpreg.jcache", line -> {})) {
            for (int i = 0; i < whole.length; i++) {
                for (int changed : new int[] {0, 0x7f, 0xff, whole[i] + 1}) {
                    byte[] damaged = whole.clone();
                    damaged[i] = (byte) changed;
                    region("damaged").put("k", ours(damaged));
                    cache.get("k");
                }
            }
            assertThat(Managers.unreadable(cache)).isGreaterThan(whole.length);
            assertThat(log.lines()).hasSizeLessThan(16);
        }
    }

    private void assertRefused(Cache<Object, Object> cache, String reason) {
        try (LogLines log = new LogLines("io.mpreg.jcache", line -> {})) {
            assertThat(cache.containsKey("k")).isFalse();
            assertThat(log.lines()).singleElement().asString().contains(reason);
        }
    }

    @Test
    void aHugeArrayIsNotAllocated() {
        Cache<Object, Object> cache = fresh("huge");
        cache.put("k", new long[0]);
        byte[] bytes = region("huge").get("k").orElseThrow().payload().bytes().clone();
        ByteBuffer.wrap(bytes).putInt(bytes.length - 4, Integer.MAX_VALUE - 9);
        region("huge").put("k", ours(bytes));

        assertRefused(cache, "arrays that are longer");
    }

    @Test
    void aGraphBeyondTheDepthIsRefused() {
        fresh("deep")
                .put("k", Stream.<Object>iterate(1, List::of).skip(60).findFirst().orElseThrow());

        assertThat(fresh("deep").get("k")).isNotNull();
        assertRefused(fresh("deep", "mpreg.object-filter", "maxdepth = 50"), "depth 51");
        assertThatThrownBy(
                        () ->
                                fresh("deep", "mpreg.object-filter", "maxdepth=50")
                                        .putIfAbsent("k", 1))
                .hasMessageContaining("depth 51");
        assertThatThrownBy(
                        () ->
                                fresh("deep")
                                        .put(
                                                "k",
                                                Stream.<Object>iterate(1, List::of)
                                                        .skip(100_000)
                                                        .findFirst()
                                                        .orElseThrow()))
                .hasMessageContainingAll("MPREG-2002", "too deep");
    }

    @Test
    @Tag("slow")
    void setsThatShareTheirMembersAreNotHashedForEver() {
        Set<Object> root = new HashSet<>();
        List<Set<Object>> level = List.of(root);
        for (int depth = 0; depth < 100; depth++) {
            List<Set<Object>> next = List.of(new HashSet<>(Set.of("a")), new HashSet<>());
            level.forEach(set -> set.addAll(next));
            level = next;
        }
        Cache<Object, Object> cache = fresh("nested");
        cache.put("k", root);

        assertRefused(cache, "contain each other");
    }

    @Test
    @Tag("slow")
    void removeAllAlsoRemovesWhatThisServerCannotRead() throws Exception {
        Cache<Object, Object> writer =
                application(
                        compiled(
                                "library.jar",
                                "public boolean equals(Object o) { return o instanceof Item; } public int hashCode() { return 1; }"));
        writer.put("value", item(writer));
        writer.put(item(writer), "key");

        application(folder).removeAll();

        assertThat(writer).isEmpty();
    }
}
