package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import java.util.ArrayList;
import java.util.List;

/**
 * The addressees of a message that is being stored. Guarded by the queue's lock, except for {@link
 * #all}.
 */
public final class PendingAddressees {

    private final List<Addressee> all;
    private final List<ConsumerName> closed = new ArrayList<>(0);

    PendingAddressees(List<Addressee> all) {
        this.all = all;
    }

    public List<Addressee> all() {
        return all;
    }

    /** Returns the addressees whose consumers were closed in the meantime. */
    List<ConsumerName> closed() {
        return closed;
    }

    void close(ConsumerName name) {
        if (!closed.contains(name) && all.stream().anyMatch(one -> one.name().equals(name))) {
            closed.add(name);
        }
    }
}
