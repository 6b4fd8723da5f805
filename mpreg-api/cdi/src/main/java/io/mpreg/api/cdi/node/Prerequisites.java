package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The durable declarations that an application's messages must not overtake, until a node has
 * answered each of them. They are registered in the background too, which reports and repeats those
 * that fail.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Prerequisites {

    private static final System.Logger LOG = System.getLogger(Prerequisites.class.getName());

    private final NodeTracker node;
    private final Queue<TrackedRegistration<?>> pending = new ConcurrentLinkedQueue<>();

    Prerequisites(NodeTracker node) {
        this.node = node;
    }

    /** Adds declarations, without looking for a node. */
    public void add(List<? extends TrackedRegistration<?>> more) {
        pending.addAll(more);
    }

    /** Makes the pending declarations on this thread, if the node can take them now. */
    public void tryNow() {
        try {
            if (!pending.isEmpty() && node.connectedClient().isPresent()) {
                meet();
            }
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "the declarations have to wait for the node", e);
        }
    }

    /** Makes the pending declarations, or throws if the node cannot take them now. */
    public void meet() {
        for (TrackedRegistration<?> next; (next = pending.peek()) != null; ) {
            if (isAnswered(next)) {
                pending.remove(next);
            }
        }
    }

    private boolean isAnswered(TrackedRegistration<?> declaration) {
        AttachedNode own = node.attachOwn();
        try {
            return declaration.registerWith(own, node::isCurrent);
        } catch (MpregUnavailableException | MpregTimeoutException later) {
            throw later;
        } catch (MpregException refusal) {
            // It must not stop all messages for good.
            return true;
        }
    }
}
