package io.mpreg.web.endpoint;

import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.web.socket.ContainerChannel;
import io.mpreg.wire.ws.CloseCode;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.websocket.CloseReason;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.MessageHandler;
import jakarta.websocket.PongMessage;
import jakarta.websocket.Session;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket endpoint for clients. {@link EndpointConfiguration} registers it, because an
 * annotation would fix the size limit at build time.
 *
 * <p><b>Threads.</b> One instance per connection; the container calls it with one message at a
 * time.
 */
public class ClientEndpoint extends Endpoint {

    private volatile @Nullable ContainerChannel link;

    @Override
    public void onOpen(Session socket, EndpointConfig config) {
        // WildFly injects nothing into an endpoint without an annotation.
        ContainerChannel opened =
                accept(socket, Handshake.of(config), CDI.current().select(SessionPort.class).get());
        link = opened;
        if (opened == null) {
            return;
        }
        if (ContainerChannel.isUndertow(socket)) {
            MessageHandler.Partial<String> texts = opened::text;
            socket.addMessageHandler(String.class, texts);
        } else {
            // Open Liberty fails on a part that ends within a character.
            MessageHandler.Whole<String> texts = text -> opened.text(text, true);
            socket.addMessageHandler(String.class, texts);
        }
        MessageHandler.Whole<byte[]> bytes = opened::bytes;
        socket.addMessageHandler(byte[].class, bytes);
        MessageHandler.Whole<PongMessage> pongs = pong -> opened.pong(pong.getApplicationData());
        socket.addMessageHandler(PongMessage.class, pongs);
    }

    /** Opens a session, or closes the connection and returns null if the client is refused. */
    static @Nullable ContainerChannel accept(
            Session socket, Handshake.Notes notes, SessionPort port) {
        SocketSettings settings = port.settings();
        String subprotocol = Objects.requireNonNullElse(socket.getNegotiatedSubprotocol(), "");
        ContainerChannel link =
                new ContainerChannel(socket, Subprotocols.options(subprotocol, settings));
        User user = notes.user();
        String address = notes.address().isEmpty() ? socket.getId() : notes.address();
        BiConsumer<Integer, String> refuse =
                (code, cause) -> {
                    port.refused(address, user, cause);
                    link.close(code, cause);
                };
        if (!Subprotocols.isKnown(subprotocol)) {
            refuse.accept(CloseCode.PROTOCOL_ERROR, Subprotocols.refusal());
            return null;
        }
        if (!notes.origin().isEmpty() && !OriginRule.allows(settings, notes)) {
            refuse.accept(CloseCode.POLICY, OriginRule.refusal(notes));
            return null;
        }
        if (settings.secured() && user.isAnonymous()) {
            // The request passed the filter during startup, before the node was known to be
            // secured.
            refuse.accept(CloseCode.POLICY, "not authenticated");
            return null;
        }

        Peer peer = new Peer(address, subprotocol, user);
        return link.open(channel -> port.open(peer, channel)) ? link : null;
    }

    @Override
    public void onClose(Session socket, CloseReason reason) {
        ContainerChannel to = link;
        if (to != null) {
            int code = reason.getCloseCode().getCode();
            to.receiver().closed(code + " " + reason.getReasonPhrase(), code);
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
