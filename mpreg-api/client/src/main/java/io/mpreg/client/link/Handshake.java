package io.mpreg.client.link;

import io.mpreg.wire.tcp.TcpRedirect;
import io.mpreg.wire.ws.AcceptKey;
import io.mpreg.wire.ws.RefusalHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The opening handshake of RFC 6455, from the client's side.
 *
 * @param subprotocol the subprotocol that the server chose
 * @param early the bytes that followed the server's response
 * @param offer the TCP port to continue on, if the URL has asked for it and the node has one; no
 *     WebSocket is open then
 */
record Handshake(String subprotocol, byte[] early, Optional<TcpRedirect> offer) {

    private static final int KEY_BYTES = 16;
    private static final int MAX_HEAD = 64 * 1024;
    private static final String SWITCHING = "101";
    private static final Pattern STATUS = Pattern.compile("\\d{3}");

    /**
     * Performs the handshake on a connected socket that has a read timeout.
     *
     * @throws IOException if the response is invalid; the message quotes it
     * @throws io.mpreg.api.MpregException if the status is not 101
     */
    static Handshake of(
            Socket socket, URI url, Optional<String> authorization, List<String> offered)
            throws IOException {
        byte[] nonce = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(nonce);
        String key = Base64.getEncoder().encodeToString(nonce);
        socket.getOutputStream()
                .write(
                        request(url, authorization, offered, key)
                                .getBytes(StandardCharsets.ISO_8859_1));
        ByteArrayOutputStream early = new ByteArrayOutputStream(0);
        List<String> answer = head(socket.getInputStream(), early);
        Map<String, String> headers = headers(answer);
        String[] status = answer.get(0).split(" ", 3);
        if (status.length < 2
                || !status[0].startsWith("HTTP/1.")
                || !STATUS.matcher(status[1]).matches()) {
            throw new ProtocolException("it answers '" + answer.get(0) + "'");
        }
        String offer = headers.get(TcpRedirect.HEADER);
        if (offer != null && TcpRedirect.isAskedBy(url.getRawQuery())) {
            return new Handshake("", new byte[0], Optional.of(TcpRedirect.decode(offer)));
        }
        if (!status[1].equals(SWITCHING)) {
            throw ConnectFailures.status(
                    url,
                    Integer.parseInt(status[1]),
                    authorization.isPresent(),
                    headers.getOrDefault(RefusalHeader.NAME, ""));
        }
        String subprotocol = headers.getOrDefault("sec-websocket-protocol", "");
        boolean agreed =
                headers.getOrDefault("upgrade", "").equalsIgnoreCase("websocket")
                        && headers.getOrDefault("connection", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("upgrade")
                        && headers.getOrDefault("sec-websocket-accept", "")
                                .equals(AcceptKey.of(key))
                        && !headers.containsKey("sec-websocket-extensions")
                        && (subprotocol.isEmpty() || offered.contains(subprotocol));
        if (!agreed) {
            throw new ProtocolException("the handshake response is invalid: " + headers);
        }
        return new Handshake(subprotocol, early.toByteArray(), Optional.empty());
    }

    private static String request(
            URI url, Optional<String> authorization, List<String> offered, String key) {
        String path =
                url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return "GET "
                + path
                + query
                + " HTTP/1.1\r\nHost: "
                + Address.of(url).orElseThrow()
                + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13"
                + "\r\nSec-WebSocket-Key: "
                + key
                + "\r\nSec-WebSocket-Protocol: "
                + String.join(", ", offered)
                + authorization.map(value -> "\r\nAuthorization: " + line(value)).orElse("")
                + "\r\n\r\n";
    }

    /*
     * A line break would inject another header.
     */
    private static String line(String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("the authorization has more than one line");
        }
        return value;
    }

    /** Reads the lines before an empty line. */
    static List<String> head(InputStream in, ByteArrayOutputStream early) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        byte[] some = new byte[4096];
        while (true) {
            int read = in.read(some);
            if (read < 0) {
                throw new ProtocolException(
                        "the connection closed during the handshake; are scheme and port right?");
            }
            head.write(some, 0, read);
            String text = head.toString(StandardCharsets.ISO_8859_1);
            int end = text.indexOf("\r\n\r\n");
            if (end >= 0) {
                early.write(head.toByteArray(), end + 4, head.size() - end - 4);
                return text.substring(0, end + 2).lines().toList();
            }
            if (head.size() > MAX_HEAD) {
                throw new ProtocolException("the handshake response is too long");
            }
        }
    }

    private static Map<String, String> headers(List<String> answer) {
        Map<String, String> headers = new TreeMap<>();
        for (String line : answer.subList(1, answer.size())) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.merge(
                        line.substring(0, colon).strip().toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip(),
                        (before, more) -> before + ", " + more);
            }
        }
        return headers;
    }
}
