package io.mpreg.engine.session.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The name by which a worker without a connection settles a delivery. It is no secret, because the
 * node that has the delivery checks the user. Its checksum tells a damaged text from an outdated
 * one.
 *
 * @param node the node that has answered the poll
 */
public record DeliveryReceipt(String node, Ulid id) {
    private static final int MAX_NODE = 1024;

    /** The HTTP status of a receipt whose delivery is over. */
    private static final int GONE = 410;

    /** Returns its text, which is valid only for one queue. */
    public String text(String queue) {
        CRC32C sum = new CRC32C();
        sum.update((id + "\n" + node + "\n" + queue).getBytes(StandardCharsets.UTF_8));
        return id
                + "."
                + Long.toHexString(sum.getValue())
                + "."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(node.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a text, or refuses one that no node has written for this queue. */
    public static DeliveryReceipt parse(String queue, String given) {
        String text = given.strip();
        String id = text.substring(0, Math.max(0, text.indexOf('.')));
        String issuer = text.substring(text.lastIndexOf('.') + 1);
        if (Ulid.isValid(id) && issuer.length() <= MAX_NODE) {
            try {
                byte[] node = Base64.getUrlDecoder().decode(issuer);
                DeliveryReceipt receipt =
                        new DeliveryReceipt(
                                new String(node, StandardCharsets.UTF_8), Ulid.parse(id));
                if (receipt.text(queue).equals(text)) {
                    return receipt;
                }
            } catch (IllegalArgumentException notBase64) {
                throw altered();
            }
        }
        throw altered();
    }

    private static MpregException altered() {
        return MpregRequestException.field(
                "receipt", "it was altered, or is from another queue; pass it as it came");
    }

    /** Returns the error for a receipt whose delivery is over. */
    public static MpregException outdated(String reason) {
        return MpregException.of(
                ErrorCode.NOT_FOUND,
                "the receipt is outdated: "
                        + reason
                        + ". Unless its message was acknowledged, it is delivered again or is a dead letter",
                Map.of("status", GONE));
    }
}
