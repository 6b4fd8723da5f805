package io.mpreg.engine.cluster.spi;

import java.util.List;

/**
 * The state of this node's search for the nodes that its configuration names.
 *
 * @param settled true if it has tried every address, and all nodes that answered are in its view
 * @param sufficient true if its view has enough of them to found a registry
 * @param expected the number of nodes that are named, this one included
 * @param missing the addresses and sources that have not led to a member
 * @param olderRelease true if a node of an earlier release, which cannot be a member, has answered
 *     since the start
 * @param idTaken true if the others keep this node out, because another one has its id
 */
public record Discovery(
        boolean settled,
        boolean sufficient,
        int expected,
        List<String> missing,
        boolean olderRelease,
        boolean idTaken) {
    /** The discovery of a node that expects nobody. */
    public static final Discovery NOBODY = new Discovery(true, true, 1, List.of(), false, false);
}
