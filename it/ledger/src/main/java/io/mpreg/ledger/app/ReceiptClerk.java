package io.mpreg.ledger.app;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;

/** The consumer of the receipts that all other methods send. */
@ApplicationScoped
public class ReceiptClerk {

    @Inject Bookkeeper books;

    @MpregConsumer(queue = Routes.RECEIPTS, concurrency = 2, maxDepth = 4 * Routes.DEPTH)
    @MpregBinding(patterns = Routes.BOOKED)
    public void file(Receipt receipt) throws SQLException {
        books.file(receipt);
    }
}
