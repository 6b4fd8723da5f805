package io.mpreg.engine.federation.link;

/** The record types and limits of a link. A frame holds any number of records; a reader skips unknown types. */
final class LinkFrames {

static final int VERSION = 1;

/** The oldest and the newest version spoken, the cluster and the node. The dialling side is first. */
static final int HELLO = 1;

/** The error that ends the connection. */
static final int GOODBYE = 2;

/** A number that {@link #PONG} repeats. */
static final int PING = 3;
static final int PONG = 4;

/** The bytes of frames that the receiver has handled since its last credit. */
static final int CREDIT = 5;

/** Path announcements and withdrawals. */
static final int PATHS = 6;

/** An envelope and its body. */
static final int ENVELOPE = 7;

/** An envelope and the id of a body that has crossed already. */
static final int REPEAT = 8;

/** A piece of a frame that holds one long record. */
static final int PART = 9;
static final int LAST_PART = 10;

/** The bytes that a sender may have without credit. */
static final int WINDOW = 4 << 20;

private LinkFrames() {}
}
