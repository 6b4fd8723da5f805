package io.mpreg.ledger.app;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;

/** The receivers of the topic in the application's first version. */
@ApplicationScoped
public class FirstNames {

    @Inject Bookkeeper books;

    @MpregConsumer(
            queue = Routes.BOUND_QUEUE,
            group = "books",
            concurrency = 2,
            maxDepth = Routes.DEPTH)
    @MpregBinding(patterns = Routes.POSTED)
    public void consume(Entry entry) throws IOException, SQLException {
        books.bookAndSend(Kind.GROUP, entry);
    }

    @MpregFunction(value = "ledger.books", topics = Routes.POSTED, publishTo = Routes.BOOKED)
    public Receipt call(Entry entry) throws IOException, SQLException {
        books.book(Kind.FUNCTION, entry);
        return new Receipt(Kind.FUNCTION, entry);
    }

    @MpregSubscribe(Routes.POSTED)
    @SubscriptionOptions(durable = "books", persistent = true)
    @SharedSubscription
    public void receive(Entry entry) throws IOException, SQLException {
        books.bookAndSend(Kind.SUBSCRIBER, entry);
    }
}
