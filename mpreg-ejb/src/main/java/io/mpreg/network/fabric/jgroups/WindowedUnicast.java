package io.mpreg.network.fabric.jgroups;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.util.AsciiString;
import org.jgroups.util.Table;

/**
 * JGroups' reliable delivery with a send window that never blocks. JGroups' own flow control parks
 * the sending thread, so one sleeping member would stall the messages for all.
 */
final class WindowedUnicast extends UNICAST3 {
    /** The limit of unacknowledged messages per member: 4 MiB of full batches. */
    static final int WINDOW = 64;

    private static final int ACKNOWLEDGE_EVERY = WINDOW / 4;
    private static final int REPEAT_MS = 250;

    /** The open send of each member whose window is full. */
    private final Map<Address, Runnable> waiting = new ConcurrentHashMap<>();

    private final Map<Address, Arrival> arrivals = new ConcurrentHashMap<>();

    /** The state of a sender's messages, confined to its reading thread. */
    private static final class Arrival {
        private short connection;
        private int unacknowledged;
    }

    /** A message of the engine. */
    private static final class Batch extends BytesMessage {
        private volatile boolean abandoned;

        Batch(Address to, byte[] array, int length) {
            super(to, array, 0, length);
        }
    }

    WindowedUnicast() {
        id = ClassConfigurator.getProtocolId(UNICAST3.class);
        stats = false;
        xmit_interval = REPEAT_MS;
        xmit_table_num_rows = 4;
        xmit_table_msgs_per_row = 4 * WINDOW;
        conn_expiry_timeout = 0;
        log_not_found_msgs = false;
    }

    void send(Address member, byte[] array, int length) {
        down(new Batch(member, array, length));
    }

    /**
     * Gives up the engine's messages for an excluded member. JGroups would deliver them after a
     * merge, minutes after their calls have failed; now it repeats only their numbers.
     */
    void abandon(Address member) {
        Table<Message> window = getSendWindow(member);
        if (window != null) {
            for (Message message : window) {
                if (message instanceof Batch batch) {
                    batch.abandoned = true;
                }
            }
        }
    }

    @Override
    protected void resend(Message message) {
        super.resend(
                message instanceof Batch batch && batch.abandoned
                        ? message.copy(false, true)
                        : message);
    }

    /** Runs an action once the member's window has room, or the member has left. */
    void whenOpen(Address member, Runnable action) {
        if (isOpen(member)) {
            action.run();
            return;
        }
        waiting.merge(
                member,
                action,
                (first, second) ->
                        () -> {
                            first.run();
                            second.run();
                        });
        release(member);
    }

    private boolean isOpen(Address member) {
        return getNumUnackedMessages(member) < WINDOW || !members.contains(member);
    }

    private void release(Address member) {
        Runnable action = isOpen(member) ? waiting.remove(member) : null;
        if (action != null) {
            action.run();
        }
    }

    /**
     * Completes the sends to members that have left, or all of them after the channel has closed.
     */
    void releaseDeparted() {
        arrivals.keySet().retainAll(members);
        waiting.keySet().forEach(this::release);
    }

    @Override
    protected void handleAckReceived(Address sender, long number, short connection, int stamp) {
        super.handleAckReceived(sender, number, connection, stamp);
        release(sender);
    }

    @Override
    protected void handleDataReceived(
            Address sender, long number, short connection, boolean first, Message message) {
        arrivals.computeIfAbsent(sender, key -> new Arrival()).connection = connection;
        super.handleDataReceived(sender, number, connection, first, message);
    }

    /* JGroups acknowledges single messages only on its timer, which is too late for the window. */
    @Override
    protected void removeAndDeliver(
            Table<Message> table, Address sender, AsciiString cluster, int size) {
        super.removeAndDeliver(table, sender, cluster, size);
        Arrival arrival = arrivals.get(sender);
        if (arrival != null && ++arrival.unacknowledged >= ACKNOWLEDGE_EVERY) {
            arrival.unacknowledged = 0;
            sendAck(sender, table.getHighestDeliverable(), arrival.connection, local_addr);
        }
    }
}
