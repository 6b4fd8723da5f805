package io.mpreg.ledger.app;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The means to call a partner just after a commit, before the method's caller learns of it. */
public record AfterCommit(TransactionSynchronizationRegistry jta) {

    /** A call of a partner. */
    @FunctionalInterface
    interface Call {
        void make() throws IOException;
    }

    void add(Call call) {
        jta.registerInterposedSynchronization(new Hook(call));
    }

    private record Hook(Call call) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                try {
                    call.make();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
