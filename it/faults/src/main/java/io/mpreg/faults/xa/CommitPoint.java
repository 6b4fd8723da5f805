package io.mpreg.faults.xa;

/** A place in the two-phase commit of MPREG and the database, whichever of them comes first. */
enum CommitPoint {
    /** The second {@code prepare} has returned, and the manager has not yet logged a decision. */
    UNDECIDED(2),
    /** The manager has logged its decision, and is about to call the first {@code commit}. */
    DECIDED(2),
    /** The first {@code commit} has returned, and the second is about to be called. */
    HALF_COMMITTED(1);

    /** The number of resources that have a prepared branch here. */
    final int prepared;

    CommitPoint(int prepared) {
        this.prepared = prepared;
    }
}
