package io.mpreg.engine.queue.replica;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.spi.MachineFiles;
import io.mpreg.engine.consensus.spi.ScrubPace;
import io.mpreg.engine.journal.stream.StreamLog;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Reads the stream logs of this node's replicas slowly, and rebuilds a damaged file from its own
 * whole records and those of the other replicas. So no copy is given up before a better one exists.
 *
 * <p><b>Threads.</b> For one worker at a time, which it may block.
 */
final class StreamHealing {
    private static final Logger LOG = System.getLogger(StreamHealing.class.getName());
    private static final int MAX_PAUSE_TICKS = 600;

    private final ConsensusGroups groups;
    private final String self;
    private final Collection<StreamFiles> replicas;
    private final ScrubPace pace = new ScrubPace();
    private final Deque<StreamLog> unchecked = new ArrayDeque<>();
    private long offset;

    /**
     * The end of the log in hand when its check began, since it may grow faster than it is read.
     */
    private long end = -1;

    /** The pauses of the logs for which no replica had a record. */
    private final Map<StreamLog, Pause> pauses = new WeakHashMap<>();

    private long ticks;

    private record Pause(int ticks, long until) {}

    StreamHealing(ConsensusGroups groups, String self, Collection<StreamFiles> replicas) {
        this.groups = groups;
        this.self = self;
        this.replicas = replicas;
    }

    void tick() {
        ticks++;
        pace.step(this::scrub);
        replicas.forEach(
                replica ->
                        replica.openLogs()
                                .forEach((queue, log) -> mend(replica.group, queue, log)));
    }

    private boolean scrub() {
        if (unchecked.isEmpty()) {
            replicas.forEach(replica -> unchecked.addAll(replica.openLogs().values()));
        }
        long[] left = {ScrubPace.STEP_BYTES};
        while (left[0] > 0 && !unchecked.isEmpty()) {
            StreamLog log = unchecked.element();
            end = end < 0 ? log.next() : Math.min(end, log.next());
            try {
                offset =
                        log.read(
                                offset,
                                Integer.MAX_VALUE,
                                left[0],
                                (at, time, header, body) ->
                                        left[0] -= header.remaining() + body.remaining());
            } catch (MpregException e) {
                LOG.log(
                        Logger.Level.DEBUG,
                        "the check leaves out a log that is closed or failing",
                        e);
                offset = end;
            }
            if (offset >= end) {
                unchecked.remove();
                offset = 0;
                end = -1;
            }
        }
        return unchecked.isEmpty();
    }

    private void mend(String group, int queue, StreamLog log) {
        Pause last = pauses.getOrDefault(log, new Pause(1, 0));
        if (log.damaged().isEmpty() || ticks < last.until) {
            return;
        }
        try {
            log.mend(new DamageBypass(log, others(group, queue))::read);
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "a damaged file of a stream has to wait", e);
        }
        if (log.damaged().isEmpty()) {
            pauses.remove(log);
        } else {
            pauses.put(
                    log, new Pause(Math.min(2 * last.ticks, MAX_PAUSE_TICKS), ticks + last.ticks));
        }
    }

    private DamageBypass.Replicas others(String group, int queue) {
        return new DamageBypass.Replicas() {
            @Override
            public List<String> nodes() {
                return groups.directory().holders(group).stream()
                        .map(Member::node)
                        .filter(node -> !node.equals(self))
                        .toList();
            }

            @Override
            public MachineFiles.Block fetch(String node, long from) {
                return groups.fetch(node, group, queue, from);
            }
        };
    }
}
