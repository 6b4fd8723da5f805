package io.mpreg.client.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.wire.queue.StreamForms;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PageReaderTest {
    /** The bytes that a message takes in a page beside its payload. */
    private static final int ENVELOPE = 64;

    private final PageReader reader = new PageReader(this::request);
    private long first;
    private long end = 5_000;
    private int bytes = 1_000;
    private int requests;
    private long served;
    private int roundTrips;
    private boolean waited = true;
    private IntConsumer beforeRequest = number -> {};
    private int refused = -1;

    /** Answers like a node, whose pages end at a megabyte. */
    private Supplier<StreamPage> request(StreamForms.Read read) {
        int number = requests++;
        beforeRequest.accept(number);
        roundTrips += waited ? 1 : 0;
        waited = false;
        long from = Math.max(first, Math.min(end, read.from().value()));
        long to = Math.min(end, from + Math.min(read.limit(), (1 << 20) / bytes));
        served += to - from;
        Payload payload = new Payload("a/b", new byte[bytes - ENVELOPE]);
        return () -> {
            waited = true;
            if (number == refused) {
                throw MpregLimitException.of("too many requests", 1);
            }
            return new StreamPage(
                    LongStream.range(from, to)
                            .mapToObj(
                                    offset ->
                                            new StreamMessage(
                                                    offset,
                                                    new Ulid(0, offset),
                                                    Optional.empty(),
                                                    payload,
                                                    Headers.NONE,
                                                    0,
                                                    Instant.EPOCH))
                            .toList(),
                    to,
                    from != read.from().value());
        };
    }

    private StreamPage read(long from) {
        StreamPage page =
                reader.read(
                        new StreamForms.Read(
                                "s", StreamPosition.offset(from), 1_000, Optional.empty()));
        assertThat(page.messages().stream().map(StreamMessage::offset).toList())
                .isEqualTo(
                        LongStream.range(
                                        page.adjusted()
                                                ? Math.max(first, Math.min(end, from))
                                                : from,
                                        page.next())
                                .boxed()
                                .toList());
        return page;
    }

    @BeforeEach
    void readALargePage() {
        read(0);
        requests = 0;
        roundTrips = 0;
        served = 0;
    }

    @Test
    void theBlocksOfAPageShareOneRoundTrip() {
        assertThat(read(1_000).next()).isEqualTo(2_000);
        assertThat(requests).isGreaterThan(5);
        assertThat(roundTrips).isOne();
    }

    @Test
    void aReaderAtTheEndMakesSingleRequestsAgain() {
        end = 1_150;
        assertThat(read(1_000).next()).isEqualTo(end);
        requests = 0;
        assertThat(read(end).adjusted()).isFalse();
        assertThat(requests).isOne();
    }

    @Test
    void retentionWithinAPageIsReportedByTheNext() {
        beforeRequest = number -> first = number < 2 ? 0 : 3_000;
        StreamPage next = read(read(1_000).next());
        assertThat(next.adjusted()).isTrue();
        assertThat(next.messages()).hasSize(1_000);
    }

    @Test
    void aChangeOfSizesKeepsPagesBoundedAndFull() {
        bytes = 50_000;
        assertThat(read(1_000).messages()).hasSize(20);
        bytes = 100;
        assertThat(read(1_020).messages()).hasSize(1_000);
    }

    @Test
    void aRefusedBlockOnlyEndsThePage() {
        refused = 3;
        assertThat(read(1_000).next()).isBetween(1_001L, 1_999L);
    }

    @Test
    void theHighestOffsetIsAdjusted() {
        assertThat(read(Long.MAX_VALUE).next()).isEqualTo(end);
    }

    @Test
    void aPageEndsAtAMegabyteAndLittleMoreIsRequested() {
        StreamPage page =
                reader.read(
                        new StreamForms.Read(
                                "s", StreamPosition.offset(0), 5_000, Optional.empty()));

        assertThat(page.messages()).hasSize(1_048);
        assertThat(page.next()).isEqualTo(1_048);
        assertThat(served).isLessThan(1_200);
    }

    @Test
    void aPageOfLargerMessagesEndsWithinABlock() {
        bytes = 2_000;

        assertThat(read(1_000).messages()).hasSize(524);
    }
}
