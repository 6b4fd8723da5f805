package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import example.Versions.Quotes;
import example.Versions.V1;
import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.api.cdi.MpregExtension;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader gets neither a value of another shape nor the result of another method. */
@Timeout(120)
class CachedValuesTest {

    private static ServerPlatform platform;
    private static LocalNode node;
    private static BridgePublication bridge;

    private static SeContainer current;

    /** The next version of the current application. */
    private static SeContainer next;

    /** Another application with the same beans, which speaks the protocol. */
    private static SeContainer other;

    private final CacheClient region = current.select(MpregClient.class).get().cache("r");

    public abstract static class Finder<T> {
        @MpregCached(region = "r", key = "{id}")
        public T one(int id, T result) {
            return result;
        }

        @MpregCached(region = "r", key = "{id}")
        public List<T> all(int id, T result) {
            return List.of(result);
        }
    }

    @Dependent
    public static class Offers extends Finder<V1.Quote> {}

    @Dependent
    public static class Orders extends Finder<V1.Quote> {}

    @Dependent
    public static class Users {
        @MpregCached(region = "r", key = "{id}")
        public String name(int id, Supplier<String> source) {
            return source.get();
        }

        @MpregCached(region = "r", key = "{id}")
        public String name(long id, Supplier<String> source) {
            return source.get();
        }

        @MpregCached(region = "r", key = "{id}", tags = "mail")
        public String email(int id, Supplier<String> source) {
            return source.get();
        }

        @MpregCached(region = "r", key = "{a}-{b}")
        public String joined(Object a, Object b, String result) {
            return result;
        }

        @MpregCached(region = "r")
        public String pair(String a, String b) {
            return (a == null ? "none" : a) + "|" + b;
        }
    }

    public record Narrow(int a) {}

    public record Box(Object content) {}

    /** A node whose clients speak the protocol. */
    private record Bridged(MpregNode real) implements MpregNode {
        @Override
        public NodeInfo info() {
            return real.info();
        }

        @Override
        public MpregClient client(String application, ValueCodec codec) {
            return MpregClients.bridge(
                    application, new ApplicationCodec.Unbound(codec), ClientThreads.own());
        }

        @Override
        public MpregClient client(String application, ValueCodec codec, Executor context) {
            return client(application, codec);
        }

        @Override
        public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
            return real.connect(application, inbound);
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        platform = new ServerPlatform(WorkerSettings.defaults(), Thread::new);
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("one", "lab"), data),
                        platform.platform());
        bridge = BridgePublication.publish(node);
        current = deploy("shop", node, V1.Desk.class, Users.class, Offers.class, Orders.class);
        next = deploy("shop", node, Versions.second(V1.Desk.class));
        other = deploy("other", new Bridged(node), Users.class);
    }

    private static SeContainer deploy(String name, MpregNode at, Class<?>... beans)
            throws Exception {
        ClassLoader loader = beans[0].getClassLoader();
        ApplicationHost host =
                new ApplicationHost() {
                    @Override
                    public Optional<MpregNode> node() {
                        return Optional.of(at);
                    }
                };
        Supplier<Function<String, Optional<String>>> keys = () -> key -> Optional.empty();
        Supplier<Application> application =
                () ->
                        new Application(
                                name,
                                ApplicationSettings.read(keys.get()),
                                ClientThreads.own(),
                                Runnable::run,
                                Codecs.standard(loader));
        var extension =
                MpregExtension.class.getDeclaredConstructor(
                        Supplier.class, Supplier.class, ApplicationHost.class);
        extension.setAccessible(true);
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .setClassLoader(loader)
                .addExtensions(extension.newInstance(application, keys, host))
                .addBeanClasses(beans)
                .initialize();
    }

    @AfterAll
    static void stop() {
        other.close();
        next.close();
        current.close();
        bridge.close();
        node.close();
        platform.close();
    }

    @BeforeEach
    void empty() {
        region.clear();
    }

    private static Users users(boolean remote) {
        return remote ? other.select(Users.class).get() : current.select(Users.class).get();
    }

    private static CacheClient client(boolean remote) {
        return (remote ? other : next).select(MpregClient.class).get().cache("r");
    }

    @Test
    void eachVersionGetsItsOwnShapeAndTheInvalidationsOfBoth() throws Exception {
        Quotes first = current.select(Quotes.class).get();
        Quotes second = next.select(Quotes.class).get();
        first.find("k", () -> 1);
        assertThat(second.find("k", () -> 2)).get().hasToString("Quote[gross=2]");
        assertThat(second.find("k", () -> 3)).get().hasToString("Quote[gross=2]");
        assertThat(region.get("k")).get().hasToString("{\"gross\":2}");
        assertThat(first.find("k", () -> 4)).get().hasToString("Quote[net=4]");
        second.changed("k");
        assertThat(first.find("k", () -> null)).isEmpty();
        assertThat(first.find("k", () -> 5)).isEmpty();
    }

    @Test
    void aStageOfAnotherShapeIsAMissThatItsCallersShare() {
        Quotes second = next.select(Quotes.class).get();
        current.select(Quotes.class).get().later("k", CompletableFuture.completedFuture(1));
        CompletableFuture<Integer> source = new CompletableFuture<>();
        second.later("k", source);
        CompletionStage<?> shared = second.later("k", CompletableFuture.completedFuture(3));
        source.complete(2);
        assertThat(shared.toCompletableFuture().getNow(null)).hasToString("Quote[gross=2]");
        assertThat(region.get("k")).get().hasToString("{\"gross\":2}");
    }

    @Test
    void aCallerThatWaitsForTheLoadOfAnotherVersionLoadsForItself() throws Exception {
        Quotes second = next.select(Quotes.class).get();
        second.find("attach", () -> 0);
        FutureTask<Object> waiter = new FutureTask<>(() -> second.find("k", () -> 2).orElseThrow());
        Callable<Integer> slow =
                () -> {
                    Thread thread = new Thread(waiter);
                    thread.start();
                    while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                        Thread.onSpinWait();
                    }
                    return 1;
                };
        current.select(Quotes.class).get().find("k", slow);
        assertThat(waiter.get()).hasToString("Quote[gross=2]");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                V1.Quote.class,
                V1.Added.class,
                V1.Removed.class,
                V1.Retyped.class,
                V1.Annotated.class,
                V1.Deep.class,
                V1.Payment.class,
                V1.Derived.class
            })
    void everyChangeOfAFieldIsAnotherShape(Class<?> type) throws Exception {
        MpregCache.of(region, type).put("k", null);
        assertThat(MpregCache.of(region, type).containsKey("k")).isTrue();
        assertThat(MpregCache.of(region, Versions.second(type)).containsKey("k")).isFalse();
    }

    @Test
    void theOrderOfFieldsAndOtherMethodsAreNoChange() throws Exception {
        region.put("k", new V1.Reordered(1, 2));
        assertThat(MpregCache.of(region, Versions.second(V1.Reordered.class)).get("k"))
                .get()
                .hasToString("Reordered[b=2, a=1]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("unchecked") // the second version has no name here
    void typedReadsAndLoadsMissAnotherShape(boolean remote) throws Exception {
        CacheClient client = client(remote);
        Class<Object> type = (Class<Object>) Versions.second(V1.Quote.class);
        Object fresh = type.getConstructor(int.class).newInstance(2);
        V1.Quote old = new V1.Quote(1);
        MpregCache<String, Object> typed = MpregCache.of(client, type);
        client.put("a", old);
        client.putAll(Map.of("b", old), PutOptions.NONE);
        client.getOrLoad("c", V1.Quote.class, key -> old, PutOptions.NONE);

        assertThat(typed.get("a")).isEmpty();
        assertThat(typed.getAll(List.of("a", "b", "c"))).isEmpty();
        assertThat(typed.getOrLoad("a", key -> fresh)).isEqualTo(fresh);
        assertThat(client.getOrLoad("b", type, key -> fresh, PutOptions.NONE)).isEqualTo(fresh);
        typed.warm(List.of("c"), key -> fresh, WarmOptions.DEFAULT.executor(Runnable::run));
        assertThat(typed.getAll(List.of("a", "b", "c")).values())
                .containsExactly(fresh, fresh, fresh);

        client.put("a", List.of("no quote"));
        assertThat(typed.get("a")).isEmpty();
        assertThat(typed.getOrLoad("a", key -> fresh)).isEqualTo(fresh);
    }

    @Test
    void mapsOtherTypesAndAtomicValuesStayReadable() throws Exception {
        Class<?> type = Versions.second(V1.Removed.class);
        V1.Removed old = new V1.Removed(1, 2);
        region.put("map", Map.of("a", 1, "z", 2));
        MpregCache.of(region, V1.Removed.class).putIfAbsent("claim", old);
        region.put("changed", old);
        assertThat(MpregCache.of(region, Narrow.class).get("changed")).contains(new Narrow(1));
        assertThat(region.get("changed", type)).isPresent();
        region.atomic("changed", AtomicOperation.COMPARE_AND_SET, old, Map.of("a", 3));
        assertThat(MpregCache.of(region, type).getAll(List.of("map", "claim", "changed")))
                .hasSize(3);
    }

    @Test
    void theOriginIsNoTagOfTheEntry() {
        String[] most = IntStream.range(0, 64).mapToObj(i -> "t" + i).toArray(String[]::new);
        client(true).put("k", new Narrow(1), PutOptions.NONE.tags(most));
        assertThat(region.entry("k").orElseThrow().metadata().tags())
                .containsExactlyInAnyOrder(most);
        assertThatThrownBy(() -> client(true).getFitting("k", "x")).hasMessageContaining("origin");
    }

    @Test
    void methodsOverloadsAndApplicationsKeepTheirOwnResultsUntilTheKeyIsInvalidated() {
        Users here = users(false);
        Users there = users(true);
        Function<String, List<String>> all =
                round ->
                        List.of(
                                here.name(1, () -> "a" + round),
                                here.name(1L, () -> "b" + round),
                                here.email(1, () -> "c" + round),
                                there.name(1, () -> "d" + round));
        assertThat(all.apply("1")).containsExactly("a1", "b1", "c1", "d1");
        assertThat(all.apply("2")).containsExactly("a1", "b1", "c1", "d1");
        assertThat(region.get("1", String.class)).contains("a1");
        region.invalidate("1");
        assertThat(all.apply("3")).containsExactly("a3", "b3", "c3", "d3");
        region.invalidatePattern("1.#");
        assertThat(all.apply("4")).containsExactly("a4", "b4", "c4", "d4");

        region.put("derived", 0, PutOptions.NONE.dependsOn("1"));
        region.invalidateTag("mail");
        assertThat(all.apply("5")).contains("a4", "c5");
        region.put("1", "put");
        assertThat(all.apply("6")).containsOnly("put");
        assertThat(region.scan("#", 9, Optional.empty()).keys()).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMethodMayCallAnotherOfTheSameKey(boolean remote) {
        Users users = users(remote);
        Users inner = users(remote);
        assertThat(users.email(1, () -> inner.name(1, () -> "ann") + "@")).isEqualTo("ann@");
        assertThat(users.name(1, () -> "again")).isEqualTo("ann");
        assertThat(users.email(1, () -> "again")).isEqualTo("ann@");
    }

    @Test
    void aPatternReachesAResultWhoseKeyHasNoEntry() {
        Users users = users(false);
        Supplier<String> failing =
                () -> {
                    throw new IllegalStateException(users(false).name(1, () -> "old"));
                };
        assertThatThrownBy(() -> users.email(1, failing)).hasMessage("old");
        region.invalidatePattern("1.#");
        users.email(1, () -> "mail");
        assertThat(users.name(1, () -> "new")).isEqualTo("new");
    }

    @Test
    void anInheritedMethodHasTheResultsAndTheTypeOfEachBean() {
        V1.Quote offer = new V1.Quote(1);
        V1.Quote order = new V1.Quote(2);
        current.select(Offers.class).get().one(1, offer);
        assertThat(current.select(Orders.class).get().one(1, order)).isEqualTo(order);
        assertThat(current.select(Offers.class).get().one(1, order)).isEqualTo(offer);
        current.select(Offers.class).get().all(1, offer);
        assertThat(current.select(Offers.class).get().all(1, order)).containsExactly(offer);
    }

    @Test
    void argumentsThatLookAlikeHaveTheirOwnResults() {
        Users users = users(false);
        Object[][] calls = {
            {"a-b", "c"},
            {"a", "b-c"},
            {1, 2},
            {"1", 2},
            {1, "2"},
            {new Narrow(1), 0},
            {new V1.Added(1), 0},
            {new Box(new Narrow(1)), 0},
            {new Box(new V1.Added(1)), 0},
            {Map.of("k", List.of(new Narrow(1))), 0},
            {Map.of("k", List.of(new V1.Added(1))), 0}
        };
        for (String round : List.of("first", "second")) {
            for (int i = 0; i < calls.length; i++) {
                assertThat(users.joined(calls[i][0], calls[i][1], round + i))
                        .isEqualTo("first" + i);
            }
        }
        assertThat(users.joined(1.0, 2L, "equal numbers")).isEqualTo("first2");
        assertThat(users.pair("a.b", "c")).isNotEqualTo(users.pair("a", "b.c"));
        assertThat(users.pair(null, "c")).isNotEqualTo(users.pair("null", "c"));
        String longest = "x".repeat(508);
        assertThat(users.joined(longest + "-b", "c", "one")).isEqualTo("one");
        assertThat(users.joined(longest, "b-c", "two")).isEqualTo("two");
    }
}
