package io.mpreg.api.lock;

/**
 * The receiver of the beginnings and ends of a leadership.
 *
 * <p><b>Threads.</b> The calls alternate, on the client's threads for callbacks. An end does not
 * wait until {@link #elected} has returned, so that method may do the leader's work.
 *
 * @since 0.3
 */
public interface LeadershipListener {

    /**
     * Begins a leadership. An exception ends it, and so does closing the lock; the client competes
     * again after a pause. Every end of the leadership counts as a loss of this lock.
     */
    void elected(FencedLock lock);

    /** Ends a leadership, before another can begin. */
    void deposed();
}
