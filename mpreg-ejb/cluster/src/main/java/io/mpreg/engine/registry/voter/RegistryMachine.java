package io.mpreg.engine.registry.voter;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry on one voter. A log entry holds proposals, and the leader tells the nodes their
 * effects.
 *
 * <p><b>Threads.</b> Used by the replica's thread. While it leads, its state is guarded by the
 * leader's lock.
 */
public final class RegistryMachine implements ElasticMachine {
    private static final int VERSION = 1;

    private final Cluster cluster;
    private final Platform platform;
    private final LongSupplier ids;
    private final MemoryAccount memory;
    private final Departures departures;
    private final LeaderServices services;
    private Definitions state = new Definitions();
    private @Nullable RegistryLeader leader;
    private Runnable endLeadership = () -> {};
    private long booked;

    public RegistryMachine(
            Cluster cluster,
            Platform platform,
            LongSupplier ids,
            MemoryAccount memory,
            Departures departures,
            LeaderServices services) {
        this.departures = departures;
        this.cluster = cluster;
        this.platform = platform;
        this.ids = ids;
        this.memory = memory;
        this.services = services;
    }

    /** Returns the image of a voter that has a whole content. */
    public static MachineImage image(Delta whole) {
        return new MachineImage(
                new long[0], BinaryWriter.record(out -> whole.write(out.octet(VERSION))));
    }

    @Override
    public void appended(long index, byte[] commands) {
        // A definition exists only once it is committed.
    }

    @Override
    public void apply(long index, byte @Nullable [] commands) {
        if (commands == null) {
            return;
        }
        List<Proposal> proposals = BinaryReader.record(commands).list(Proposal::read);
        if (leader == null) {
            proposals.forEach(proposal -> state.execute(index, proposal, refused -> {}));
        } else {
            leader.apply(index, proposals);
        }
        book(state.heapBytes());
    }

    @Override
    public MachineImage snapshot() {
        return image(state.whole());
    }

    /** Returns the content that an image has. */
    public static Delta content(MachineImage image) {
        BinaryReader in = BinaryReader.record(image.state());
        int version = in.octet();
        if (version != VERSION) {
            throw UnknownFormat.of("registry version", version);
        }
        return Delta.read(in);
    }

    @Override
    public void restore(@Nullable MachineImage image) {
        state = image == null ? new Definitions() : new Definitions(content(image));
        book(state.heapBytes());
    }

    private void book(long bytes) {
        memory.release(booked);
        memory.add(bytes);
        booked = bytes;
    }

    @Override
    public int attachments() {
        return 0;
    }

    @Override
    public void lead(Leadership leadership) {
        leader = new RegistryLeader(cluster, platform, ids, departures, leadership, state);
        endLeadership = services.begin(leader, state);
        leadership.ready();
        leadership.review();
    }

    @Override
    public Optional<VoterPlan> plan(List<String> voters) {
        return Objects.requireNonNull(leader).plan(voters);
    }

    @Override
    public @Nullable EntryContent nextEntry(boolean onlyFull) {
        return onlyFull ? null : Objects.requireNonNull(leader).nextEntry();
    }

    @Override
    public boolean quiesce(boolean patient) {
        return Objects.requireNonNull(leader).seal();
    }

    @Override
    public void follow() {
        leader = null;
        endLeadership.run();
        endLeadership = () -> {};
    }

    @Override
    public void close(boolean removed) {
        book(0);
    }
}
