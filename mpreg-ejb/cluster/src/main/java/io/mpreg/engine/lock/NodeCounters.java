package io.mpreg.engine.lock;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.lock.CounterForms;
import io.mpreg.wire.name.NameGrammar;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The counters for one caller of this node.
 *
 * <p><b>Threads.</b> Thread-safe. The methods for sessions do not block, and their results complete
 * on threads that must not be held up.
 */
public final class NodeCounters implements CounterClient {

    private final LockEngine engine;
    private final Permissions permissions;
    private final Executor callbacks;

    NodeCounters(LockEngine engine, Permissions permissions, Executor callbacks) {
        this.engine = engine;
        this.permissions = permissions;
        this.callbacks = callbacks;
    }

    @Override
    public long add(String counter, long by) {
        return engine.await(adding(counter, by));
    }

    @Override
    public CompletionStage<Long> addAsync(String counter, long by) {
        try {
            return adding(counter, by).whenCompleteAsync((value, failure) -> {}, callbacks);
        } catch (MpregException e) {
            return new RefusedStage<>(e);
        }
    }

    public CompletableFuture<Long> adding(String name, long by) {
        String counter = Names.normalized("counter", NameGrammar.escape(name));
        if (by < 1) {
            throw MpregRequestException.field(
                    "by",
                    "it must be at least 1, because a counter gives no value twice; counter.get reads it");
        }
        permissions.authorize(Action.COUNT, counter);
        return engine.add(new CounterForms.Addition(counter, by));
    }

    @Override
    public long get(String counter) {
        return engine.await(getting(counter));
    }

    public CompletableFuture<Long> getting(String name) {
        String counter = Names.normalized("counter", NameGrammar.escape(name));
        if (!permissions.sees(Action.COUNT, counter)) {
            permissions.authorize(Action.COUNT, counter);
        }
        return engine.leader().ask(CounterKeeper.GET, counter);
    }

    @Override
    public List<CounterInfo> list() {
        return engine.await(listing());
    }

    public CompletableFuture<List<CounterInfo>> listing() {
        return engine.leader()
                .ask(CounterKeeper.LIST, Nothing.VALUE)
                .thenApply(
                        all ->
                                all.stream()
                                        .filter(
                                                info ->
                                                        permissions.sees(
                                                                Action.COUNT, info.counter()))
                                        .toList());
    }

    @Override
    public boolean remove(String counter) {
        return engine.await(removing(counter));
    }

    public CompletableFuture<Boolean> removing(String name) {
        String counter = Names.normalized("counter", NameGrammar.escape(name));
        permissions.authorizeUnlessDenied(Action.COUNT, counter);
        permissions.authorize(Action.ADMINISTER, counter);
        return engine.leader().ask(CounterKeeper.REMOVE, () -> counter, false);
    }
}
