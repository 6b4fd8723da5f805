package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.StructureType;
import io.mpreg.client.RemoteMpregClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bulk operations and single flight of clients that speak the protocol. */
@Tag("slow")
class RemoteCacheTest {
    @TempDir Path data;

    @Test
    void manyKeysAreOneRequestAndABadOneStoresNone() throws InterruptedException {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            CacheClient region = client.cache("r");
            assertThat(region.putAll(Map.of("a", 1, "b", "two"), PutOptions.NONE.tags("t")))
                    .isEqualTo(2);
            assertThat(node.next(Map.class, any -> true).size()).isEqualTo(2);
            assertThatThrownBy(() -> region.putAll(Map.of("c", 3, "", 4), PutOptions.NONE))
                    .hasMessageContaining("entries");
            Map<String, Value> found = region.getAll(List.of("b", "c", "a"));
            assertThat(node.next(List.class, any -> true).size()).isEqualTo(3);
            assertThat(found.keySet()).containsExactly("b", "a");
            assertThat(found.get("b").as(String.class)).isEqualTo("two");
            assertThat(region.invalidateTag("t")).isEqualTo(2);
        }
    }

    @Test
    void anIncrementReturnsTheSumOrFails() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            CacheClient region = client.cache("r");
            assertThat(region.increment("n", 5)).isEqualTo(5);
            assertThat(region.increment("n", -1)).isEqualTo(4);
            region.put("text", "7");
            assertThatThrownBy(() -> region.increment("text", 1))
                    .isInstanceOf(MpregRequestException.class)
                    .hasMessageContaining("not a number");
        }
    }

    @Test
    void anAtomicOperationGivesOnlyANewEntryItsLifetime() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            CacheClient region = client.cache("r");
            region.put("old", 1);

            region.atomic("old", AtomicOperation.INCREMENT, null, 1, Duration.ofHours(1));
            region.atomic("new", AtomicOperation.INCREMENT, null, 1, Duration.ofHours(1));
            region.structure(
                    "set", StructureType.SET, "add", Map.of("value", 1), Duration.ofHours(1));

            assertThat(List.of("old", "new", "set"))
                    .filteredOn(
                            key ->
                                    region.entry(key)
                                            .orElseThrow()
                                            .metadata()
                                            .timeLeft()
                                            .isPresent())
                    .containsExactly("new", "set");
            assertThatThrownBy(
                            () ->
                                    region.atomic(
                                            "k",
                                            AtomicOperation.INCREMENT,
                                            null,
                                            1,
                                            Duration.ofSeconds(-1)))
                    .isInstanceOf(MpregRequestException.class);
        }
    }

    @Test
    void conditionalChangesAndTheirEventsKeepBytes() throws InterruptedException {
        Payload image = new Payload("image/png", new byte[] {-1, 0});
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient client = node.connect()) {
            BlockingQueue<EntryEvent> events = new LinkedBlockingQueue<>();
            client.topics()
                    .subscribe(
                            EntryEvent.subscription("a.b"),
                            Payload.class,
                            (Message<Payload> message) -> events.add(EntryEvent.of(message)));
            CacheClient region = client.cache("a.b");
            assertThat(
                            region.apply(
                                    "k",
                                    EntryChange.put(image)
                                            .ifAbsent()
                                            .createdLifetime(Duration.ofHours(1))))
                    .isEqualTo(new ChangeResult(true, Optional.empty()));
            assertThat(region.entry("k").orElseThrow().metadata().timeLeft()).isPresent();
            assertThat(region.touch("k", Duration.ZERO)).isTrue();
            assertThat(region.entry("k").orElseThrow().metadata().timeLeft()).isEmpty();
            assertThat(
                            region.apply("k", EntryChange.put(null).ifEqual(image))
                                    .found()
                                    .map(Value::payload))
                    .contains(image);
            assertThat(
                            region.apply("k", EntryChange.remove().ifEqual(null))
                                    .found()
                                    .map(Value::payload))
                    .contains(Payload.NULL);
            assertThat(region.touch("k", Duration.ZERO)).isFalse();
            for (EntryEvent expected :
                    List.of(
                            new EntryEvent(
                                    EntryEvent.Kind.CREATED,
                                    "a.b",
                                    "k",
                                    Optional.empty(),
                                    Optional.of(image)),
                            new EntryEvent(
                                    EntryEvent.Kind.UPDATED,
                                    "a.b",
                                    "k",
                                    Optional.of(image),
                                    Optional.of(Payload.NULL)),
                            new EntryEvent(
                                    EntryEvent.Kind.REMOVED,
                                    "a.b",
                                    "k",
                                    Optional.of(Payload.NULL),
                                    Optional.empty()))) {
                assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo(expected);
            }
        }
    }

    @Test
    void aSecondClientWaitsForTheLoadOfTheFirst() {
        try (CallRecorder node = new CallRecorder(data);
                RemoteMpregClient first = node.connect();
                RemoteMpregClient second = node.connect()) {
            CompletableFuture<String> waited = new CompletableFuture<>();
            CacheLoader<String> slow =
                    key -> {
                        node.forget();
                        var unused =
                                waited.completeAsync(
                                        () ->
                                                second.cache("r")
                                                        .getOrLoad(
                                                                key,
                                                                String.class,
                                                                same -> "second",
                                                                PutOptions.NONE));
                        // Its lookup, and its request for the turn.
                        node.next(String.class, "r"::equals);
                        node.next(String.class, "r"::equals);
                        return "first";
                    };
            first.cache("r").getOrLoad("k", String.class, slow, PutOptions.NONE);
            assertThat(waited.join()).isEqualTo("first");
        }
    }
}
