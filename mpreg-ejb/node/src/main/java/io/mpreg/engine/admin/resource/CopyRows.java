package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.queue.spi.client.CopyView;
import io.mpreg.engine.queue.spi.client.MessageState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The fields of a message that its content does not supply. */
final class CopyRows {
    private CopyRows() {}

    /** Adds the state of a copy to the row of its message. */
    static Row addTo(Row row, CopyView copy) {
        row.with("attempts", copy.attempts())
                .with("sentAt", Instant.ofEpochMilli(copy.sentAt()))
                .with("priority", copy.priority())
                .with("state", copy.state().word())
                .with("orderingKey", copy.orderingKey())
                .with("dueAt", copy.dueAt().map(Instant::ofEpochMilli))
                .with("lastError", Optional.of(copy.lastError()).filter(text -> !text.isEmpty()))
                .with("movingTo", copy.movingTo());
        copy.unsettled()
                .ifPresent(
                        delivery ->
                                row.with(
                                                "group",
                                                Optional.of(delivery.group())
                                                        .filter(name -> !name.isEmpty()))
                                        .with("consumer", delivery.consumer())
                                        .with(
                                                "transaction",
                                                delivery.transaction().map(Ulid::toString)));
        return row;
    }

    /** Returns the state that a word of a request names. */
    static MessageState state(String word, List<MessageState> allowed) {
        return allowed.stream()
                .filter(state -> state.word().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "state",
                                        "it must be one of "
                                                + allowed.stream()
                                                        .map(MessageState::word)
                                                        .toList()));
    }
}
