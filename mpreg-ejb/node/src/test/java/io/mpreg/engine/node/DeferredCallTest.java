package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stored form of deferred operations, which outbox rows and journals depend on. */
class DeferredCallTest {
    private static final Ulid ID = new Ulid(1, 2);

    @Test
    void everyOptionSurvives() {
        Map<String, ?> values =
                Map.of(
                        "payload",
                        new Payload("image/png", new byte[] {-1, 0}),
                        "transactions",
                        Optional.empty());
        List<DeferredOperation> all = new ArrayList<>();
        for (var one : Variation.of(QueueMessage.of(Payload.NULL), values)) {
            all.add(new DeferredOperation.Send(ID, "a", one.options()));
            all.add(
                    new DeferredOperation.SendVia(
                            ID, "a", one.options(), SendStrategy.LOAD_BALANCED));
        }
        Variation.of(Publication.on("a").payload(Payload.NULL), values)
                .forEach(one -> all.add(new DeferredOperation.Publish(ID, one.options())));
        Variation.of(
                        new DeferredOperation.Invalidate(
                                ID, "a", DeferredOperation.Scope.KEY, "k", Optional.empty()))
                .forEach(one -> all.add(one.options()));
        assertThat(all)
                .allSatisfy(
                        one ->
                                assertThat(DeferredOperation.fromBytes(one.toBytes()))
                                        .isEqualTo(one));
    }

    @Test
    void formatOneIsFixedAndDamageIsNamed() {
        byte[] head =
                ("{'operation':'" + ID + "','kind':'SEND','target':'a'}")
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8);
        byte[] row =
                ByteBuffer.allocate(10 + head.length)
                        .put((byte) 1)
                        .putInt(head.length)
                        .putInt(1)
                        .put(head)
                        .put((byte) '7')
                        .array();
        assertThat(
                        new DeferredOperation.Send(ID, "a", QueueMessage.of(Payload.json("7")))
                                .toBytes())
                .isEqualTo(row);
        for (int i = 0; i < row.length - 1; i++) {
            byte[] cut = Arrays.copyOf(row, i);
            byte[] changed = row.clone();
            changed[i] = 2;
            assertThatThrownBy(() -> DeferredOperation.fromBytes(cut))
                    .isInstanceOf(MpregRequestException.class);
            assertThatThrownBy(() -> DeferredOperation.fromBytes(changed))
                    .isInstanceOf(MpregRequestException.class);
        }
    }
}
