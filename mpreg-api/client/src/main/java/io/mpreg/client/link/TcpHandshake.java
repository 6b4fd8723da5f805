package io.mpreg.client.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.tcp.TcpRedirect;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;

/** The opening of a TCP connection, from the dialling side. */
final class TcpHandshake {

    private TcpHandshake() {}

    /**
     * Returns the URL of an offered port.
     *
     * @throws MpregException if the connection would lose the encryption that the endpoint has
     */
    static URI target(URI endpoint, TcpRedirect offer) {
        if (Address.isSecure(endpoint) && !offer.tls()) {
            throw ClientFailures.unavailable(
                    endpoint
                            + " is encrypted, but the node's TCP port is not; set mpreg.transport.tcp-tls on the node");
        }
        return URI.create(
                offer.scheme()
                        + "://"
                        + new Address(Address.of(endpoint).orElseThrow().host(), offer.port()));
    }

    /**
     * Sends the preface and returns the bytes that followed the answer.
     *
     * @throws MpregException if the node refuses
     */
    static byte[] perform(URI url, Preface preface, InputStream in, OutputStream out)
            throws IOException {
        out.write(preface.encode());
        ByteArrayOutputStream early = new ByteArrayOutputStream(0);
        MpregException refusal = Preface.refusalIn(Handshake.head(in, early).get(0)).orElse(null);
        if (refusal != null) {
            // After any other refusal, a later attempt or the next URL may succeed.
            throw MpregException.of(
                    refusal instanceof MpregAccessException
                            ? refusal.code()
                            : ErrorCode.UNAVAILABLE,
                    url + ": " + refusal.getMessage());
        }
        return early.toByteArray();
    }
}
