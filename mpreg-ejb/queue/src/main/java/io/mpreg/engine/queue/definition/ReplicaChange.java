package io.mpreg.engine.queue.definition;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of a queue's change to another number of replicas, and of the attempts to relocate it
 * for that or for a drain, as the registry has it.
 *
 * @param wanted the number that is asked for; 0 if the queue has it
 * @param open the attempt that may still succeed; 0 for none
 * @param switched the attempt whose copy is the home, and has not confirmed that yet; 0 for none
 * @param finished the last attempts whose originals may be deleted
 * @param obstacle the reason for which the last attempt has failed; empty for none
 */
public record ReplicaChange(
        int wanted, long open, long switched, List<Long> finished, String obstacle) {

    public static final ReplicaChange NONE = new ReplicaChange(0, 0, 0, List.of(), "");

    /**
     * An original that has missed more changes is merged, since duplicates are better than a loss.
     */
    private static final int MAX_FINISHED = 16;

    private static final int MAX_OBSTACLE = 400;

    /**
     * Asks for a number of replicas, or with 0 for no change. That ends an attempt at another
     * number.
     */
    public ReplicaChange wanting(int replicas) {
        return replicas == wanted ? this : new ReplicaChange(replicas, 0, switched, finished, "");
    }

    /** Opens an attempt in place of any other, unless the wanted number has changed. */
    public ReplicaChange opening(long attempt, int replicas) {
        return replicas == wanted && switched == 0
                ? new ReplicaChange(wanted, attempt, 0, finished, obstacle)
                : this;
    }

    /** Ends an attempt that is still open. */
    public ReplicaChange aborting(long attempt) {
        return open == attempt ? new ReplicaChange(wanted, 0, switched, finished, obstacle) : this;
    }

    /** Notes why a number of replicas is not reached, if it is still wanted. */
    public ReplicaChange hindered(int replicas, String reason) {
        return replicas == wanted
                ? new ReplicaChange(
                        wanted,
                        open,
                        switched,
                        finished,
                        reason.substring(0, Math.min(reason.length(), MAX_OBSTACLE)))
                : this;
    }

    ReplicaChange switching(int replicas) {
        return new ReplicaChange(wanted == replicas ? 0 : wanted, 0, open, finished, "");
    }

    /**
     * Ends a switched attempt.
     *
     * @param arrived false if the home has lost its copy, so that the original is needed
     */
    public ReplicaChange ending(long attempt, boolean arrived) {
        if (switched != attempt) {
            return this;
        }
        List<Long> all =
                arrived
                        ? Stream.concat(Stream.of(attempt), finished.stream())
                                .limit(MAX_FINISHED)
                                .toList()
                        : finished;
        return new ReplicaChange(wanted, open, 0, all, obstacle);
    }

    void write(BinaryWriter out) {
        out.number(wanted).fixed(open).fixed(switched).text(obstacle);
        out.list(finished, (attempt, to) -> to.fixed(attempt));
    }

    static ReplicaChange read(BinaryReader in) {
        int wanted = (int) in.number();
        long open = in.fixed();
        long switched = in.fixed();
        String obstacle = in.text();
        return new ReplicaChange(wanted, open, switched, in.list(BinaryReader::fixed), obstacle);
    }
}
