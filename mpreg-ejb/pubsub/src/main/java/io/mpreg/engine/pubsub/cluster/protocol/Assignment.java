package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The work that a message asks of the receiving node, beyond delivery to its plain subscribers.
 *
 * @param groups the groups that this node serves
 * @param ticket the number under which the sender expects a report; 0 for none
 * @param blocking whether the publisher waits for subscribers with the policy BLOCK
 * @param handovers the number of nodes that have passed it on for a group; above 0, only that group
 *     gets it
 */
public record Assignment(List<String> groups, long ticket, boolean blocking, int handovers) {

    public static final Assignment NONE = new Assignment(List.of(), 0, false, 0);

    /** Returns the assignment of a message that is passed on for a group. */
    public static Assignment handover(String group, int handovers) {
        return new Assignment(List.of(group), 0, false, handovers);
    }

    void write(BinaryWriter out) {
        out.texts(groups);
        out.number(ticket).flag(blocking).number(handovers);
    }

    static Assignment read(BinaryReader in) {
        return new Assignment(
                in.list(BinaryReader::name), in.number(), in.flag(), (int) in.number());
    }
}
