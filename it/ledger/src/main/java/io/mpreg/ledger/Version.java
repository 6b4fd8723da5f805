package io.mpreg.ledger;

import io.mpreg.ledger.app.Bookkeeper;
import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.FirstNames;
import io.mpreg.ledger.app.Receivers;
import io.mpreg.ledger.app.SagaDesk;
import io.mpreg.ledger.app.SagaProvider;
import io.mpreg.ledger.app.SecondNames;
import java.util.List;

/** The versions of the application that a server can have. */
public enum Version {
    FIRST,
    RENAMED,
    /** No application. */
    ABSENT;

    public List<Class<?>> beans() {
        return this == ABSENT
                ? List.of()
                : List.of(
                        Desk.class,
                        Bookkeeper.class,
                        Receivers.class,
                        SagaDesk.class,
                        SagaProvider.class,
                        this == FIRST ? FirstNames.class : SecondNames.class);
    }
}
