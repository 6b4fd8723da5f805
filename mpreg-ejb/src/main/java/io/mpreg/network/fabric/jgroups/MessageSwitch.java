package io.mpreg.network.fabric.jgroups;

import io.mpreg.engine.cluster.spi.Group;
import java.util.concurrent.Executor;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * The layer below the membership protocol. The engine's messages are delivered here, on the reading
 * thread. Membership work moves to other threads, because it waits for answers that the reading
 * threads have to read.
 */
final class MessageSwitch extends Protocol {
    private static final short ID = 2_203;
    private static final short MEMBERSHIP = ClassConfigurator.getProtocolId(GMS.class);

    private final Group.Listener listener;
    private final Executor parallel;
    private final Executor ordered;

    MessageSwitch(Group.Listener listener, Executor parallel, Executor ordered) {
        this.listener = listener;
        this.parallel = parallel;
        this.ordered = ordered;
        id = ID;
    }

    @Override
    public @Nullable Object up(Message message) {
        if (message.getHeader(MEMBERSHIP) != null) {
            (message.isFlagSet(Message.Flag.OOB) ? parallel : ordered)
                    .execute(() -> up_prot.up(message));
        } else if (message.getLength() > 0) {
            listener.receive(
                    MemberAddress.member(message.getSrc()),
                    message.getArray(),
                    message.getOffset(),
                    message.getLength());
        }
        return null;
    }

    @Override
    public void up(MessageBatch batch) {
        for (Message message : batch) {
            up(message);
        }
    }

    @Override
    public @Nullable Object up(Event event) {
        if (event.getType() != Event.SUSPECT) {
            return up_prot.up(event);
        }
        parallel.execute(() -> up_prot.up(event));
        return null;
    }
}
