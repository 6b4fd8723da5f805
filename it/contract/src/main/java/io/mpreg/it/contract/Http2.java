package io.mpreg.it.contract;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A GET over TLS and HTTP/2, as browsers send it: with an authority and no Host header. The JDK's
 * client cannot name another authority than the address that it connects to.
 */
final class Http2 {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private Http2() {}

    /** Returns the body, which must fit the first window of 64 KiB. */
    static String get(String authority, String path, Map<String, String> headers)
            throws IOException, GeneralSecurityException {
        URI node = URI.create(Node.https());
        try (SSLSocket socket =
                (SSLSocket)
                        TestKeys.trusting()
                                .getSocketFactory()
                                .createSocket(node.getHost(), node.getPort())) {
            SSLParameters tls = socket.getSSLParameters();
            tls.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(tls);
            socket.setSoTimeout(60_000);
            socket.startHandshake();
            assertThat(socket.getApplicationProtocol()).isEqualTo("h2");

            ByteArrayOutputStream request = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(request);
            out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            write(out, SETTINGS, 0, 0, new byte[0]);
            write(out, HEADERS, END_STREAM | END_HEADERS, 1, fields(authority, path, headers));
            request.writeTo(socket.getOutputStream());
            return body(new DataInputStream(socket.getInputStream()));
        }
    }

    /* Literal fields of HPACK, each shorter than 127 bytes. */
    private static byte[] fields(String authority, String path, Map<String, String> headers) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(":method", "GET");
        fields.put(":scheme", "https");
        fields.put(":authority", authority);
        fields.put(":path", path);
        fields.putAll(headers);
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        fields.forEach(
                (name, value) -> {
                    block.write(0);
                    block.write(name.length());
                    block.writeBytes(name.getBytes(US_ASCII));
                    block.write(value.length());
                    block.writeBytes(value.getBytes(US_ASCII));
                });
        return block.toByteArray();
    }

    private static void write(DataOutputStream out, int type, int flags, int stream, byte[] body)
            throws IOException {
        out.writeInt((body.length << 8) | type);
        out.write(flags);
        out.writeInt(stream);
        out.write(body);
    }

    private static String body(DataInputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xff;
            int flags = in.readUnsignedByte();
            in.skipNBytes(Integer.BYTES);
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            assertThat(type).isNotIn(RESET, GO_AWAY);
            if (type == DATA) {
                body.writeBytes(payload);
            }
            if ((type == DATA || type == HEADERS) && (flags & END_STREAM) != 0) {
                return body.toString(UTF_8);
            }
        }
    }
}
