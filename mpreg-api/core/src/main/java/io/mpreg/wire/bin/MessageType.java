package io.mpreg.wire.bin;

/** The types of messages in a binary frame. Readers skip unknown types. */
public final class MessageType {

    /** The first byte of every frame. */
    public static final int VERSION = 1;

    /** An object of the JSON protocol, in UTF-8. */
    public static final int JSON = 0;

    /** A request to publish. */
    public static final int PUBLISH = 1;

    /** The reply to the request above. */
    public static final int PUBLISHED = 2;

    /** A message of a subscription. */
    public static final int MESSAGE = 3;

    /** A request to send to a queue. */
    public static final int SEND = 4;

    /** The reply to the request above. */
    public static final int SENT = 5;

    /** A delivery to a consumer. */
    public static final int DELIVERY = 6;

    /** A request to acknowledge a delivery. */
    public static final int ACK = 7;

    /** The reply to the request above. */
    public static final int ACKED = 8;

    /** A message of several subscriptions. */
    public static final int MESSAGES = 9;

    /** A request to call one function. */
    public static final int CALL = 10;

    /** The reply to the request above. */
    public static final int RESULT = 11;

    /** An invocation of a function that a client provides. */
    public static final int INVOKE = 12;

    /** The outcome of an invocation. It has no reply. */
    public static final int RETURN = 13;

    /** One reply to several requests to publish. */
    public static final int PUBLISHED_RANGE = 14;

    /** A request to acknowledge several deliveries. */
    public static final int ACKS = 15;

    /** The reply to the request above. */
    public static final int ALL_ACKED = 16;

    /** A part of a long message. */
    public static final int PART = 17;

    /** A compressed message. */
    public static final int PACKED = 18;

    /** A page of a stream, the reply to the object {@code queue.read}. */
    public static final int PAGE = 19;

    /** The first deliveries of consecutive offsets of a stream. */
    public static final int BLOCK = 20;

    /** A request to acknowledge deliveries with consecutive numbers. */
    public static final int ACK_RANGE = 21;

    /** A block of a page. The last one is the reply to the object {@code queue.read}. */
    public static final int PAGE_BLOCK = 22;

    /** Padding, used where a longer frame is sent sooner. Readers skip it as an unknown type. */
    public static final int PADDING = 127;

    private MessageType() {}
}
