package io.mpreg.engine.session;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.PublishCodec;
import java.util.List;

/** A binary push as one subscription receives it. */
public record ReceivedPush(String subscription, Message<Payload> message) {

    /** Reads a push of the given message type, once for each of its subscriptions. */
    public static List<ReceivedPush> read(BinaryReader in, int type) {
        PublishCodec.Shared all = PublishCodec.shared(in, type);
        return all.subscriptions().stream().map(id -> new ReceivedPush(id, all.message())).toList();
    }
}
