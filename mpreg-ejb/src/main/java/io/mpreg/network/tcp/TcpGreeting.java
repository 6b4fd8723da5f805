package io.mpreg.network.tcp;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.tcp.TlsChannel;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.RefusalHeader;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * A connection before its admission: the TLS handshake, the preface, and a possible refusal.
 *
 * <p><b>Threads.</b> The loop only waits for the socket. Each step runs on another thread, one at a
 * time, because TLS and user registries may block. No step waits for the peer.
 */
final class TcpGreeting implements SelectorLoop.Handler {

    private static final Logger LOG = System.getLogger(TcpGreeting.class.getName());
    private static final byte TLS_HANDSHAKE = 22;
    private static final Pattern HTTP = Pattern.compile("[A-Z]+ [/*]");
    private static final String NO_HTTP =
            "this is the port of MPREG's TCP transport, for tcp:// or tls://; HTTP and WebSockets are on the server's port";

    private final LoopSocket socket;
    private final TcpContext context;
    private final TcpAdmission admission;
    private final Runnable onAdmitted;
    private final ByteBuffer input = ByteBuffer.allocate(Preface.MAX_BYTES);
    private volatile boolean refused;

    TcpGreeting(
            LoopSocket socket, TcpContext context, TcpAdmission admission, Runnable onAdmitted) {
        this.socket = socket;
        this.context = context;
        this.admission = admission;
        this.onAdmitted = onAdmitted;
    }

    @Override
    public void ready(int operations, ByteBuffer buffer) throws IOException {
        if (!refused) {
            socket.ignore(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            try {
                context.blocking().execute(this::step);
            } catch (RejectedExecutionException | IllegalStateException noThread) {
                context.counters().handshakesEvicted.increment();
                failed(noThread);
            }
        } else if (!socket.discardInput(buffer)) {
            socket.close();
        }
    }

    private void step() {
        try {
            read();
        } catch (MpregException e) {
            refuse(Preface.refusal(e));
        } catch (SSLException e) {
            admission.refused(socket, "TLS fails: " + e.getMessage());
            refuse(new byte[0]);
        } catch (IOException e) {
            failed(e);
        } catch (RuntimeException | Error e) {
            SelectorLoop.report(e);
            failed(e);
        }
    }

    private void read() throws IOException {
        if (socket.stream().read(input) < 0) {
            throw new EOFException("the peer has left before its preface");
        }
        boolean lacksTls =
                context.settings().isEncrypted() && !(socket.stream() instanceof TlsChannel);
        String text = new String(input.array(), 0, input.position(), StandardCharsets.ISO_8859_1);
        if (lacksTls && input.get(0) == TLS_HANDSHAKE) {
            socket.startTls(admission.engine(), context.buffers(), input.flip());
            input.clear();
            read();
        } else if (HTTP.matcher(text).lookingAt()) {
            refuse(httpRefusal());
        } else if (!isComplete(text)) {
            boolean unsent = socket.stream() instanceof TlsChannel tls && !tls.flush();
            socket.watch(unsent ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        } else if (lacksTls) {
            throw violation("this port speaks TLS; use tls://");
        } else {
            Preface preface = Preface.decode(text);
            TcpChannel.open(socket, context, preface.purpose(), admission.admit(preface, socket));
            onAdmitted.run();
        }
    }

    private static boolean isComplete(String text) {
        if (!text.startsWith(Preface.MAGIC) && !Preface.MAGIC.startsWith(text)) {
            throw violation(
                    text.charAt(0) == TLS_HANDSHAKE
                            ? "this port has no TLS; use tcp://"
                            : "a connection must begin with " + Preface.MAGIC);
        }
        int end = text.indexOf(Preface.END);
        if (text.length() == Preface.MAX_BYTES) {
            throw violation("the preface must be shorter than " + Preface.MAX_BYTES + " bytes");
        }
        if (text.contains("\n\n")) {
            throw violation("the lines of the preface must end with CR LF");
        }
        if (end >= 0 && end + Preface.END.length() < text.length()) {
            throw violation("frames must wait for the answer to the preface");
        }
        return end >= 0;
    }

    private static MpregException violation(String text) {
        return MpregException.of(ErrorCode.PROTOCOL, text);
    }

    private static byte[] httpRefusal() {
        return String.join(
                        "\r\n",
                        "HTTP/1.1 400 Bad Request",
                        "Connection: close",
                        "Content-Type: text/plain",
                        "Content-Length: " + NO_HTTP.length(),
                        RefusalHeader.NAME + ": " + NO_HTTP,
                        "",
                        NO_HTTP)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /* The socket stays open until the peer hangs up or the handshake's time is over. */
    private void refuse(byte[] answer) {
        refused = true;
        context.counters().refused.increment();
        try {
            socket.stream().write(ByteBuffer.wrap(answer));
            socket.shutdownOutput();
            socket.watch(SelectionKey.OP_READ);
        } catch (IOException e) {
            failed(e);
        }
    }

    @Override
    public void failed(Throwable failure) {
        socket.close();
        LOG.log(Level.DEBUG, () -> "a handshake has failed: " + LogText.of(failure.toString()));
    }
}
