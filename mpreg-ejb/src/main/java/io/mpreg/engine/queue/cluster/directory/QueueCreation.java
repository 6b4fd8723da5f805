package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.protocol.OwnerFrames;
import io.mpreg.wire.bin.BinaryReader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the creation of each name: the arbiter leases it to one node, which creates the queue
 * and gives the lease back when all members know the queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueCreation {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** The number of workers that creations for senders may block. */
    private static final int THREADS = 4;

    private final OwnerContext context;
    private final Cluster cluster;
    private final QueueDirectory directory;
    private final List<SerialExecutor<Runnable>> creators;
    private final AtomicLong tickets = new AtomicLong();
    private final Map<String, Lease> leases = new ConcurrentHashMap<>();

    private record Lease(Member holder, long ticket) {}

    public QueueCreation(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.cluster = context.cluster();
        this.directory = directory;
        this.creators = Stream.generate(context::serial).limit(THREADS).toList();
        cluster.onRequest(
                OwnerFrames.RESERVE,
                (from, request) -> CompletableFuture.completedFuture(grant(from, request)));
        cluster.onFrame(
                OwnerFrames.RELEASE,
                (from, bytes, at, length) ->
                        released(from, Arrays.copyOfRange(bytes, at, at + length)));
        cluster.onLost(member -> leases.values().removeIf(lease -> lease.holder.equals(member)));
    }

    /** Runs a creation on the calling thread; returns false if the name exists. */
    public boolean create(String name, BooleanSupplier creation) {
        byte[] request = request(name);
        return context.await(
                run(context.await(reserve(name, request, context.now())), request, creation));
    }

    /** Creates a missing queue for a sender, which is null if it is the node, without blocking. */
    public CompletableFuture<Boolean> createFor(String name, @Nullable Permissions sender) {
        byte[] request = request(name);
        return reserve(name, request, context.now())
                .thenComposeAsync(
                        arbiter ->
                                run(
                                        arbiter,
                                        request,
                                        () -> {
                                            context.host().create(name, sender);
                                            return true;
                                        }),
                        creators.get(Math.floorMod(name.hashCode(), THREADS))::offer);
    }

    private byte[] request(String name) {
        return OwnerFrames.write(out -> out.text(name).number(tickets.incrementAndGet()));
    }

    /* The result is the arbiter that has granted the lease; empty if the name exists. */
    private CompletableFuture<Optional<Member>> reserve(String name, byte[] request, long since) {
        QueueLocation location = directory.locate(name);
        if (directory.names().contains(name)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (location.state() == QueueLocation.State.UNKNOWN) {
            return reserveLater(name, request, since);
        }
        Member arbiter = directory.hosts().arbiter();
        CompletableFuture<byte[]> answer =
                context.isSelf(arbiter)
                        ? CompletableFuture.completedFuture(grant(arbiter, request))
                        : cluster.ask(arbiter, Lane.CONTROL, OwnerFrames.RESERVE, request, ANSWER);
        return answer.handle((reply, failure) -> failure == null && reply[0] != 0)
                .thenCompose(
                        granted ->
                                granted
                                        ? CompletableFuture.completedFuture(Optional.of(arbiter))
                                        : reserveLater(name, request, since));
    }

    private CompletableFuture<Optional<Member>> reserveLater(
            String name, byte[] request, long since) {
        return QueueLocation.UNKNOWN.isOverdue(context.now() - since, context.settings())
                ? CompletableFuture.failedFuture(QueueLocation.UNKNOWN.refusal(name, false))
                : context.later(() -> reserve(name, request, since));
    }

    private CompletableFuture<Boolean> run(
            Optional<Member> arbiter, byte[] request, BooleanSupplier creation) {
        if (arbiter.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        return CompletableFuture.supplyAsync(creation::getAsBoolean, Runnable::run)
                .thenCompose(created -> cluster.catalog().propagated().thenApply(known -> created))
                .whenComplete(
                        (created, failure) -> {
                            if (context.isSelf(arbiter.get())) {
                                released(arbiter.get(), request);
                            } else {
                                cluster.send(
                                        arbiter.get(), Lane.CONTROL, OwnerFrames.RELEASE, request);
                            }
                        });
    }

    private byte[] grant(Member to, byte[] request) {
        BinaryReader in = OwnerFrames.read(request);
        String name = in.text();
        Lease wanted = new Lease(to, in.number());
        boolean granted =
                wanted.equals(
                        leases.computeIfAbsent(
                                name, key -> directory.names().contains(name) ? null : wanted));
        if (granted) {
            context.schedule(LEASE, () -> leases.remove(name, wanted));
        }
        return new byte[] {(byte) (granted ? 1 : 0)};
    }

    private void released(Member by, byte[] request) {
        BinaryReader in = OwnerFrames.read(request);
        leases.remove(in.text(), new Lease(by, in.number()));
    }
}
