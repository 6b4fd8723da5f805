package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a group of queues.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class QueueMachine implements ReplicatedMachine {
    /** The number of entries after which the memory is booked anew. */
    private static final int BOOKING_INTERVAL = 64;

    private final ReplicatedQueues host;
    private final ReplicaIdentity identity;

    private final MemoryAccount memory;
    private final StreamFiles files;

    /** True until {@link #restored}, if the node's queues are not in a registry yet. */
    private volatile boolean previews;

    /** The state after all entries of the log, of which the last may never be committed. */
    private volatile @Nullable ReplicatedState preview;

    private ReplicatedState state = new ReplicatedState();
    private @Nullable LedQueues led;
    private long booked;

    QueueMachine(
            ReplicatedQueues host,
            ReplicaIdentity identity,
            boolean previews,
            MemoryAccount memory,
            StreamFiles files) {
        this.host = host;
        this.identity = identity;
        this.previews = previews;
        this.memory = memory;
        this.files = files;
    }

    @Override
    public void appended(long index, byte[] commands) {
        if (previews) {
            ReplicatedState ahead =
                    Objects.requireNonNullElseGet(
                            preview, () -> ReplicatedState.of(state.toImage()));
            ahead.apply(index, commands, StreamStates.Changes.IGNORED);
            preview = ahead;
        }
    }

    /** Returns the queues in the replica's log. Call it once, before the cluster starts. */
    List<StoredQueue> restored() {
        List<StoredQueue> queues = Objects.requireNonNullElse(preview, state).queues();
        previews = false;
        preview = null;
        return queues.stream()
                .filter(queue -> !queue.isInTransit())
                .map(queue -> queue.withReplicas(identity.size()))
                .toList();
    }

    @Override
    public void apply(long index, byte @Nullable [] commands) {
        AppliedSends sends = commands == null ? null : state.apply(index, commands, files);
        if (index % BOOKING_INTERVAL == 0) {
            book(state.heapBytes());
        }
        if (led != null && sends != null) {
            led.store().entries().committed(index, sends);
        }
    }

    private void book(long bytes) {
        memory.release(booked);
        memory.add(bytes);
        booked = bytes;
    }

    @Override
    public MachineImage snapshot() {
        MachineImage image = new LocalImage(state.toImage(), files.unforced()).toImage();
        book(state.heapBytes());
        return image;
    }

    @Override
    public void restore(@Nullable MachineImage image) {
        LocalImage local = image == null ? null : LocalImage.of(image);
        state = local == null ? new ReplicatedState() : ReplicatedState.of(local.shared());
        files.restore(state, local == null ? List.of() : local.unforced());
        book(state.heapBytes());
    }

    @Override
    public int attachments() {
        return state.messageCount() + files.unforcedCount();
    }

    @Override
    public MachineFiles files() {
        return files;
    }

    @Override
    public void lead(Leadership leadership) {
        files.leads(true);
        led = host.attach(identity, leadership, state.contents(), files.logs);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public @Nullable EntryContent nextEntry(boolean onlyFull) {
        return Objects.requireNonNull(led).store().entries().nextEntry(onlyFull);
    }

    @Override
    public boolean hasAttachmentsWaiting() {
        return Objects.requireNonNull(led).store().entries().hasSendsWaiting();
    }

    @Override
    public boolean quiesce(boolean patient) {
        LedQueues queues = Objects.requireNonNull(led);
        return !(patient && queues.isAtWork()) && queues.store().entries().seal();
    }

    @Override
    public void follow() {
        led = null;
        files.leads(false);
        host.detach(identity.group());
    }

    @Override
    public void close(boolean removed) {
        book(0);
        host.closed(files);
        files.logs.closeAll(removed);
    }
}
