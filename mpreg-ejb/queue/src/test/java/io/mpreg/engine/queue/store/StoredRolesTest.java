package io.mpreg.engine.queue.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Roles in a record of an earlier version came from the client, and are not believed. */
class StoredRolesTest {
    private static byte[] record(String header) {
        return MessageRecord.header(
                new StoredMessage(
                        new StoredHead(1, new Ulid(1, 1), 1, DeliveryTerms.PLAIN, 1),
                        new MessageContent(
                                Optional.empty(), Headers.of(header, "clerk"), Payload.NULL)),
                0);
    }

    private static Headers read(byte[] record) {
        return MessageRecord.content(ByteBuffer.wrap(record), ByteBuffer.wrap(Payload.NULL.bytes()))
                .headers();
    }

    @Test
    void onlyRolesThatThisVersionWroteAreRead() {
        byte[] earlier =
                new String(record("mpreg.other"), ISO_8859_1)
                        .replace("mpreg.other", Headers.ROLES)
                        .getBytes(ISO_8859_1);
        assertThat(read(earlier).values()).isEmpty();
        assertThat(read(record(Headers.ROLES)).roles()).containsExactly("clerk");
    }
}
