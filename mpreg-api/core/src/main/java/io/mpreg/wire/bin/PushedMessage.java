package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;

/** The fields of a message that are written for its subscriptions. */
public interface PushedMessage {

    Ulid id();

    String topic();

    Payload payload();

    Headers headers();

    /** Returns the time at which the node accepted the message, in milliseconds since 1970. */
    long millis();

    /** Returns whether the message is replayed from the backlog. */
    boolean replayed();
}
