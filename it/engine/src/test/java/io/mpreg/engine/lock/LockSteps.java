package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Steps on the locks and counters of a cluster. */
final class LockSteps extends RegistrySteps {

    LockSteps(long seed, String... keys) {
        super(seed, keys);
    }

    LockClient locks(String id) {
        return application(id).locks();
    }

    CounterClient counters(String id) {
        return application(id).counters();
    }

    String leader() {
        return running().stream()
                .map(id -> node(id).registry().orElseThrow().status().leader())
                .flatMap(Optional::stream)
                .filter(running()::contains)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the running nodes that do not lead. */
    List<String> followers() {
        return running().stream().filter(id -> !id.equals(leader())).toList();
    }

    /** Begins to wait for a lock, and lets the request reach the leader. */
    CompletableFuture<Optional<FencedLock>> waitFor(String id, String lock) {
        CompletableFuture<Optional<FencedLock>> result =
                locks(id)
                        .acquireAsync(LockSpec.of(lock).waitFor(Duration.ofMinutes(5)))
                        .toCompletableFuture();
        pass(20);
        return result;
    }

    static void fails(ErrorCode code, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
