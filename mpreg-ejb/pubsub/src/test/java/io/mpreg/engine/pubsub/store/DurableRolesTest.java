package io.mpreg.engine.pubsub.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Roles in a record of an earlier version came from the client, and are not believed. */
class DurableRolesTest {
    private static Headers read(byte[] record) {
        return DurableMessageFormat.read(
                        ByteBuffer.wrap(record), ByteBuffer.wrap(Payload.NULL.bytes()))
                .message()
                .headers();
    }

    @Test
    void onlyRolesThatTheNodeHasSetAreRead() {
        byte[] record =
                ReleasedRecords.message(
                        "name",
                        new UnifiedMessage(
                                new Ulid(1, 1),
                                TopicName.of("t"),
                                MessageKind.PUBSUB,
                                Guarantee.AT_LEAST_ONCE,
                                Priority.NORMAL,
                                Payload.NULL,
                                Headers.of(Headers.ROLES, "clerk"),
                                Provenance.local(MpregSystem.PUBSUB, "c"),
                                1,
                                UnifiedMessage.NO_DEADLINE));
        assertThat(read(record).roles()).containsExactly("clerk");
        assertThat(read(Arrays.copyOf(record, record.length - Long.BYTES)).values()).isEmpty();
    }
}
