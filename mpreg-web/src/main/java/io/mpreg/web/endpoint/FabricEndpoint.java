package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.session.SessionPort;
import io.mpreg.ejb.session.SocketSettings;
import io.mpreg.web.socket.ChannelOptions;
import io.mpreg.web.socket.ContainerChannel;
import io.mpreg.wire.ws.CloseCode;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.websocket.CloseReason;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.MessageHandler;
import jakarta.websocket.PongMessage;
import jakarta.websocket.Session;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket endpoint for the other nodes of a cluster. The container's users mean nothing here:
 * nodes prove their membership in the first frames.
 *
 * <p><b>Threads.</b> One instance per connection; the container calls it with one message at a
 * time.
 */
public class FabricEndpoint extends Endpoint {
    /** The limit of an incoming frame. Only the handshake comes this way. */
    private static final int MAX_FRAME = 32 << 10;

    private volatile @Nullable ContainerChannel link;

    static ChannelOptions options(SocketSettings settings) {
        return new ChannelOptions(
                FabricAcceptor.SUBPROTOCOL, true, MAX_FRAME, settings.sendTimeout());
    }

    @Override
    public void onOpen(Session socket, EndpointConfig config) {
        FabricAcceptor fabric = CDI.current().select(FabricAcceptor.class).get();
        ContainerChannel opened =
                new ContainerChannel(
                        socket, options(CDI.current().select(SessionPort.class).get().settings()));
        Handshake.Notes notes = Handshake.of(config);
        if (!notes.origin().isEmpty()) {
            // A container may match paths that the filter does not.
            opened.close(CloseCode.POLICY, FabricFilter.NO_PAGES);
            return;
        }
        if (!opened.open(
                channel -> fabric.accept(notes.address().replaceFirst(":\\d+$", ""), channel))) {
            return;
        }
        link = opened;
        socket.setMaxBinaryMessageBufferSize(MAX_FRAME);
        socket.setMaxTextMessageBufferSize(MAX_FRAME);
        MessageHandler.Whole<byte[]> bytes = opened::bytes;
        socket.addMessageHandler(byte[].class, bytes);
        MessageHandler.Whole<String> texts = text -> opened.text(text, true);
        socket.addMessageHandler(String.class, texts);
        MessageHandler.Whole<PongMessage> pongs = pong -> opened.pong(pong.getApplicationData());
        socket.addMessageHandler(PongMessage.class, pongs);
    }

    @Override
    public void onClose(Session socket, CloseReason reason) {
        ContainerChannel to = link;
        if (to != null) {
            to.receiver().closed(String.valueOf(reason));
        }
    }

    @Override
    public void onError(Session socket, Throwable failure) {
        ContainerChannel to = link;
        if (to != null) {
            to.failed(failure);
        }
    }
}
