package io.mpreg.engine.node;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/** The channel from a session to an application in the same process. An empty frame closes it. */
final class BridgeChannel implements Channel {

    private static final Logger LOG = System.getLogger(BridgeChannel.class.getName());
    private static final byte[] END = {};

    private final Consumer<byte[]> application;

    BridgeChannel(Consumer<byte[]> application) {
        this.application = application;
    }

    @Override
    public void send(byte[] frame, Sent sent) {
        // If the application throws, the outbox ends the session, and the client connects again.
        application.accept(frame);
        sent.sent();
    }

    /* The application takes each frame within its send. */
    @Override
    public void probe(Runnable read) {
        read.run();
    }

    @Override
    public void close(int code, String reason) {
        try {
            application.accept(END);
        } catch (RuntimeException | LinkageError e) {
            LOG.log(Level.DEBUG, "the application failed on the end of its session", LogText.of(e));
        }
    }
}
