package io.mpreg.web.endpoint;

import io.mpreg.network.PeerPort;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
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
 * A WebSocket endpoint for other nodes.
 *
 * <p><b>Threads.</b> One instance per connection; the container calls it with one message at a
 * time.
 */
public abstract class PeerEndpoint extends Endpoint {

    private volatile @Nullable ContainerChannel link;

    abstract PeerPort port();

    static ChannelOptions options(PeerPort port, SocketSettings settings) {
        return new ChannelOptions(
                port.subprotocol(), true, port.maxFrame(), settings.sendTimeout());
    }

    @Override
    public void onOpen(Session socket, EndpointConfig config) {
        PeerPort port = port();
        ContainerChannel opened =
                new ContainerChannel(
                        socket,
                        options(port, CDI.current().select(SessionPort.class).get().settings()));
        Handshake.Notes notes = Handshake.of(config);
        if (!notes.origin().isEmpty()) {
            // A container may match paths that the filter does not.
            opened.close(CloseCode.POLICY, PeerFilter.NO_PAGES);
            return;
        }
        if (!opened.open(
                channel ->
                        port.accept(
                                notes.address().replaceFirst(":\\d+$", ""),
                                notes.user(),
                                channel))) {
            return;
        }
        link = opened;
        socket.setMaxBinaryMessageBufferSize(port.maxFrame());
        socket.setMaxTextMessageBufferSize(port.maxFrame());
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
