package io.mpreg.engine.rpc.search;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.StoredWork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * This node's {@link StoredWork} in the registry, and the marks of the others. Without a majority a
 * mark does not change.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WorkMark {
    private final Cluster cluster;
    private volatile @Nullable Registry registry;
    private volatile Optional<StoredWork> wanted = Optional.empty();

    // Guarded by this.
    private CompletableFuture<Boolean> writing = CompletableFuture.completedFuture(true);

    WorkMark(Cluster cluster) {
        this.cluster = cluster;
    }

    void storeIn(Registry marks) {
        registry = marks;
    }

    /** Sets or removes the mark, behind a change that is under way. */
    synchronized void set(Optional<StoredWork> next) {
        boolean changed = !next.equals(wanted);
        wanted = next;
        if (changed || writing.isDone()) {
            writing =
                    writing.isDone()
                            ? write()
                            : writing.thenComposeAsync(any -> write(), cluster.workers());
        }
    }

    private CompletableFuture<Boolean> write() {
        Registry marks = registry;
        String self = cluster.self().node();
        return marks == null || of(self).equals(wanted)
                ? CompletableFuture.completedFuture(true)
                : marks.maintain(StoredWork.KIND, self, present -> wanted.map(StoredWork::toBytes))
                        .handle((done, failure) -> true);
    }

    /** Completes when the changes so far have ended. */
    synchronized CompletableFuture<?> written() {
        return writing;
    }

    private Optional<StoredWork> of(String node) {
        return Optional.ofNullable(registry)
                .flatMap(marks -> marks.find(StoredWork.KIND, node))
                .map(StoredWork::of);
    }

    boolean isOn(String node) {
        return of(node).isPresent();
    }

    List<String> stoppedWithWork() {
        return cluster.standing().away().stream()
                .filter(
                        node ->
                                cluster.standing().hasStopped(node)
                                        && of(node).equals(Optional.of(StoredWork.OPEN)))
                .toList();
    }
}
