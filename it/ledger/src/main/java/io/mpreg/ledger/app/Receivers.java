package io.mpreg.ledger.app;

import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.stream.MpregStream;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** The durable methods that keep their names. {@link FirstNames} has the others. */
@ApplicationScoped
public class Receivers {

    /** The time between the due times of the schedule. */
    public static final int PERIOD_SECONDS = 10;

    @Inject Bookkeeper books;

    @MpregConsumer(queue = Routes.QUEUE, concurrency = 2, maxDepth = Routes.DEPTH)
    public void consume(Entry entry) throws IOException, SQLException {
        books.bookAndSend(Kind.CONSUMER, entry);
    }

    @MpregConsumer(queue = Routes.BATCHED_QUEUE)
    @MpregBatch
    public void consumeAll(List<Entry> entries) throws IOException, SQLException {
        for (Entry entry : entries) {
            books.bookAndSend(Kind.BATCH, entry);
        }
    }

    @MpregConsumer(queue = Routes.STREAM, group = "books", concurrency = 2)
    @MpregStream(retainTime = "30d", from = "FIRST")
    public void follow(Entry entry) throws IOException, SQLException {
        books.bookAndSend(Kind.STREAM, entry);
    }

    @MpregSchedule(name = "ledger-interest", every = PERIOD_SECONDS + "s")
    @SuppressWarnings("try") // the request only needs closing
    public void addInterest(Instant due) throws IOException, SQLException {
        try (Tenancy.Request request = Tenancy.enter(Tenant.of(due.getEpochSecond()))) {
            books.bookAndSend(Kind.SCHEDULE, Entry.of(due.getEpochSecond()));
        }
    }
}
