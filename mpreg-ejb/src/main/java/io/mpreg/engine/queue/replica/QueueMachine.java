package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a group of queues. It announces its queues as soon as its log has them, so that no
 * node creates them anew during an election.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class QueueMachine implements ReplicatedMachine {
    /** The number of entries after which the memory is booked anew. */
    private static final int BOOKING_INTERVAL = 64;

    private final ReplicatedQueues host;
    private final ReplicaIdentity identity;
    private final ReplicatedNames names;
    private final MemoryAccount memory;

    /** The definitions in entries that are not applied yet, by index. */
    private final NavigableMap<Long, StoredQueue> uncommitted = new TreeMap<>();

    private ReplicatedState state = new ReplicatedState();
    private @Nullable LedQueues led;
    private long booked;

    QueueMachine(
            ReplicatedQueues host,
            ReplicaIdentity identity,
            ReplicatedNames names,
            MemoryAccount memory) {
        this.host = host;
        this.identity = identity;
        this.names = names;
        this.memory = memory;
    }

    @Override
    public void appended(long index, byte[] commands) {
        if (uncommitted.ceilingKey(index) != null) {
            uncommitted.tailMap(index).clear();
            announceAll();
        }
        CommandBatch.definition(commands)
                .ifPresent(
                        queue -> {
                            uncommitted.put(index, queue);
                            names.announce(identity.group(), queue);
                        });
    }

    @Override
    public void apply(long index, byte @Nullable [] commands) {
        BitSet repeats = commands == null ? null : state.apply(index, commands, this::dropped);
        while (uncommitted.floorKey(index) != null) {
            if (!state.has(uncommitted.pollFirstEntry().getValue().number())) {
                announceAll();
            }
        }
        if (index % BOOKING_INTERVAL == 0) {
            book(state.heapBytes());
        }
        if (led != null && repeats != null) {
            led.store().committed(index, repeats);
        }
    }

    private void dropped(StoredQueue queue) {
        if (uncommitted.values().stream()
                .noneMatch(
                        later ->
                                later.name().equals(queue.name())
                                        && later.number() != queue.number())) {
            names.withdraw(identity.group(), queue.name());
        }
    }

    private void announceAll() {
        names.replace(
                identity.group(),
                Stream.concat(state.queues().stream(), uncommitted.values().stream()).toList());
    }

    private void book(long bytes) {
        memory.release(booked);
        memory.add(bytes);
        booked = bytes;
    }

    @Override
    public MachineImage snapshot() {
        MachineImage image = state.toImage();
        book(state.heapBytes());
        return image;
    }

    @Override
    public void restore(@Nullable MachineImage image) {
        state = image == null ? new ReplicatedState() : ReplicatedState.of(image);
        uncommitted.clear();
        announceAll();
        book(state.heapBytes());
    }

    @Override
    public int attachments() {
        return state.messageCount();
    }

    @Override
    public void lead(Leadership leadership) {
        led = host.attach(identity, leadership, state.contents());
    }

    @Override
    public @Nullable EntryContent nextEntry(boolean onlyFull) {
        return Objects.requireNonNull(led).store().nextEntry(onlyFull);
    }

    @Override
    public boolean quiesce(boolean patient) {
        LedQueues queues = Objects.requireNonNull(led);
        return !(patient && queues.isAtWork()) && queues.store().seal();
    }

    @Override
    public void follow() {
        led = null;
        host.detach(identity.group());
    }

    @Override
    public void close(boolean removed) {
        if (removed) {
            restore(null);
        }
        book(0);
    }
}
