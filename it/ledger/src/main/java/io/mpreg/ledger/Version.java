package io.mpreg.ledger;

import io.mpreg.ledger.app.Bookkeeper;
import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.FirstNames;
import io.mpreg.ledger.app.ReceiptClerk;
import io.mpreg.ledger.app.Receivers;
import io.mpreg.ledger.app.SagaDesk;
import io.mpreg.ledger.app.SagaProvider;
import io.mpreg.ledger.app.SecondNames;
import java.util.List;
import java.util.stream.Stream;

/** The versions of the application that a server can have. */
public enum Version {
    FIRST,
    RENAMED,
    /** Sagas without entries, which makes a run cheaper. */
    SAGAS,
    /** No application. */
    ABSENT;

    public List<Class<?>> beans() {
        return switch (this) {
            case FIRST -> sagasAnd(Receivers.class, FirstNames.class);
            case RENAMED -> sagasAnd(Receivers.class, SecondNames.class);
            case SAGAS -> sagasAnd();
            case ABSENT -> List.of();
        };
    }

    private static List<Class<?>> sagasAnd(Class<?>... others) {
        return Stream.concat(
                        Stream.of(others),
                        Stream.of(
                                Bookkeeper.class,
                                Desk.class,
                                ReceiptClerk.class,
                                SagaDesk.class,
                                SagaProvider.class))
                .toList();
    }
}
