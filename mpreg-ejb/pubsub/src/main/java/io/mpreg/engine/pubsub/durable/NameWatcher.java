package io.mpreg.engine.pubsub.durable;

/**
 * The port through which a cluster follows the durable names of this node. It is called under their
 * lock.
 */
public interface NameWatcher {
    /** The watcher of a node that is alone. */
    NameWatcher NONE = (name, change) -> {};

    /** A change of a name. */
    enum Change {
        ATTACHED,
        DETACHED,
        REMOVED
    }

    void changed(String name, Change change);
}
