package io.mpreg.engine.federation.link;

/**
 * The record types and limits of a link. A frame holds any number of records; a reader skips
 * unknown types. The numbers differ from those of the client protocol, whose padding a server may
 * insert.
 */
final class LinkProtocol {

    static final int VERSION = 1;

    /**
     * The oldest and the newest version spoken, the cluster, the node, whether it reads {@link
     * #SIBLING}, and whether it yields to another gateway of its cluster. The dialling side is
     * first.
     */
    static final int HELLO = 200;

    /** The error that ends the connection. */
    static final int GOODBYE = 201;

    /** A number that {@link #PONG} repeats, and whether the sender yields, as in {@link #HELLO}. */
    static final int PING = 202;

    static final int PONG = 203;

    /** The bytes of frames that the receiver has handled since its last credit. */
    static final int CREDIT = 204;

    /** Path announcements and withdrawals. */
    static final int PATHS = 205;

    /** An envelope and its body. */
    static final int ENVELOPE = 206;

    /** An envelope and the id of a body that has crossed already. */
    static final int REPEAT = 207;

    /** A piece of a frame that holds one long record. */
    static final int PART = 208;

    static final int LAST_PART = 209;

    /** The hybrid clock, which orders the events of a timeline. */
    static final int CLOCK = 210;

    /**
     * The id and payload of an unguaranteed publication, whose other fields are those of the latest
     * {@link #ENVELOPE} in its frame.
     */
    static final int SIBLING = 211;

    /** The bytes that a sender may have without credit. */
    static final int WINDOW = 4 << 20;

    private LinkProtocol() {}
}
