package io.mpreg.engine.consensus.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One term of a replica as leader, as its state machine sees it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Leadership {
    /** Announces this node as the leader. */
    void ready();

    /** Gives up a leadership that the machine cannot serve. */
    void resign(RuntimeException cause);

    /** Reports that the machine has a new entry. */
    void wake();

    /** Reports that the plan of an {@link ElasticMachine} may have changed. */
    void review();

    /** Returns true if no other leader can exist now. */
    boolean hasLease();

    /** Returns whether the cluster is a pair with a witness. */
    boolean hasWitness();

    /** Returns the nodes of the voting replicas, this one first. */
    List<String> nodes();

    /**
     * Returns the committed entries that each follower lacks, if it has confirmed any in this term.
     */
    Map<String, Long> lag();

    /** Returns a node of the group whose disk is full, unless the group can do without it. */
    Optional<String> fullNode();

    /** Returns the milliseconds by which the group's clock is ahead of this node's. */
    long clockOffset();

    /** Returns the size limit of an attachment, and of the commands of an entry. */
    int maxBytes();

    /** Returns the summary of an attachment; null if it is gone. */
    byte @Nullable [] summary(long ref);

    /** Reads attachments; an element is null if its attachment is gone. */
    @Nullable Attachment[] read(long[] refs);

    /** Keeps the attachments readable until the result is run, unless the disk is full. */
    Runnable retain();
}
