package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.time.Platform;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A command waits for changes in a real cache. */
class CacheEventTest {

    private final RpcFixture fixture = new RpcFixture(1);
    private final CacheEngine cache =
            new CacheEngine(
                    CacheSettings.defaults(),
                    RpcFixture.NODE,
                    new Platform(fixture.time, fixture.time, fixture.scheduler, Thread::new),
                    fixture.ulids,
                    fixture.router,
                    Monitor.OFF,
                    Optional.empty(),
                    MemoryBudget.unlimited());

    private CompletableFuture<RpcResult> await(String pattern) {
        return fixture.start(
                RpcRequest.of(
                        Command.of("a", "mpreg.echo", Ref.to("e"))
                                .after(
                                        EventDependency.on(
                                                "e", EventDependency.Type.CACHE_UPDATE, pattern))));
    }

    @Test
    void yieldsTheNewValueOrNullAfterRemoval() {
        CacheClient people = cache.client(fixture.context("app"), "people");
        CacheClient dogs = cache.client(fixture.context("app"), "dogs");
        CompletableFuture<RpcResult> one = await("people.eu.17");
        CompletableFuture<RpcResult> any = await("*.eu.#");
        dogs.put("17", 1);
        people.put("18", 2);
        fixture.scheduler.drain();
        assertThat(one).isNotDone();
        assertThat(any).isNotDone();
        people.put("eu.17", Map.of("name", "Ann"));
        fixture.scheduler.drain();
        assertThat(one.join().result("a")).hasToString("{\"name\":\"Ann\"}");
        assertThat(any.join().result("a")).hasToString("{\"name\":\"Ann\"}");
        CompletableFuture<RpcResult> gone = await("people.eu.17");
        people.get("eu.17", Map.class);
        fixture.scheduler.drain();
        assertThat(gone).isNotDone();
        people.remove("eu.17");
        fixture.scheduler.drain();
        assertThat(gone.join().result("a")).hasToString("null");
    }

    @Test
    void aRegionAndAKeyMayHaveMarks() {
        CompletableFuture<RpcResult> news = await("ข่าว.กีฬา");
        cache.client(fixture.context("app"), "ข่าว").put("กีฬา", 1);
        fixture.scheduler.drain();
        assertThat(news).isDone();
        assertThat(news.join().result("a")).hasToString("1");
    }
}
