package io.mpreg.api.cdi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.InboxKey;
import io.mpreg.api.cdi.outbox.OpenCommit.Origin;
import io.mpreg.api.cdi.outbox.ProofRow;
import io.mpreg.api.cdi.outbox.StepKey;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation.Send;
import io.mpreg.wire.transaction.RepeatIds;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedSendsTest {
    private static final InboxKey ORDER =
            new InboxKey("orders#1", "billing", new Ulid(1L << 40, 7));
    private static final RepeatedSends SENDS = from(ORDER, 1);
    private static final QueueMessage MAIL = QueueMessage.of(Payload.json("1"));

    private int operations;

    private static RepeatedSends from(ProofRow work, int number) {
        return new RepeatedSends("east", "shop", new Origin(work, number));
    }

    private List<Ulid> ids(RepeatedSends sends, String queue, QueueMessage message) {
        Send sent = (Send) sends.identify(new Send(new Ulid(9, ++operations), queue, message));
        return RepeatIds.of(sent.message().messageId().orElseThrow(), sent.message().headers());
    }

    private Ulid shared(RepeatedSends sends, QueueMessage message) {
        return ids(sends, "mail", message).get(1);
    }

    @Test
    void aRepeatedSendSharesItsSecondIdWhateverItsTrace() {
        QueueMessage traced =
                MAIL.header(Headers.TRACE_PARENT, "other").header(Headers.CORRELATION_ID, "other");
        assertThat(shared(SENDS, traced)).isEqualTo(shared(SENDS, MAIL));
        assertThat(shared(SENDS, MAIL).millis()).isEqualTo(ORDER.message().millis());
    }

    @Test
    void anyDifferenceOfOriginOrContentMakesAnotherMessage() {
        Origin first = SENDS.origin();
        assertThat(
                        List.of(
                                shared(SENDS, MAIL),
                                shared(SENDS, QueueMessage.of(Payload.json("2"))),
                                shared(SENDS, MAIL.header("invoice", "2")),
                                shared(SENDS, MAIL.orderingKey("k")),
                                shared(SENDS, MAIL.dedupeId("k")),
                                ids(SENDS, "post", MAIL).get(1),
                                shared(from(ORDER, 2), MAIL),
                                shared(
                                        from(
                                                new InboxKey(
                                                        "orders#2", "billing", ORDER.message()),
                                                1),
                                        MAIL),
                                shared(
                                        from(new InboxKey("orders#1", "stock", ORDER.message()), 1),
                                        MAIL),
                                shared(
                                        from(
                                                new InboxKey(
                                                        "orders#1",
                                                        "billing",
                                                        new Ulid(1L << 40, 8)),
                                                1),
                                        MAIL),
                                shared(from(new StepKey("a", "saga", false, 0), 1), MAIL),
                                shared(from(new StepKey("b", "saga", false, 0), 1), MAIL),
                                shared(new RepeatedSends("west", "shop", first), MAIL),
                                shared(new RepeatedSends("east", "depot", first), MAIL)))
                .doesNotHaveDuplicates();
    }

    @Test
    void aChosenIdStaysTheOnlyOne() {
        Ulid chosen = new Ulid(3, 4);
        assertThat(ids(SENDS, "mail", MAIL.messageId(chosen))).containsExactly(chosen);
    }
}
