package io.mpreg.ledger;

import io.mpreg.ledger.app.Bookkeeper;
import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.FirstNames;
import io.mpreg.ledger.app.ProcessBook;
import io.mpreg.ledger.app.ProcessDesk;
import io.mpreg.ledger.app.ProcessFlows;
import io.mpreg.ledger.app.ProcessProvider;
import io.mpreg.ledger.app.ReceiptClerk;
import io.mpreg.ledger.app.Receivers;
import io.mpreg.ledger.app.SagaDesk;
import io.mpreg.ledger.app.SagaProvider;
import io.mpreg.ledger.app.SecondNames;
import io.mpreg.ledger.app.Tenancy;
import io.mpreg.ledger.app.TenantCarrier;
import java.util.List;
import java.util.stream.Stream;

/** The versions of the application that a server can have. */
public enum Version {
    FIRST,
    RENAMED,
    /** Sagas without entries, which makes a run cheaper. */
    SAGAS,
    /** Processes only, which is cheaper still. */
    PROCESSES,
    /** No application. */
    ABSENT;

    /**
     * Returns whether an edition has processes and tenants. The older ones also run on older
     * releases.
     */
    public static boolean hasProcesses(String edition) {
        return edition.compareTo("0.6") >= 0;
    }

    public List<Class<?>> beans(String edition) {
        return this == ABSENT || !hasProcesses(edition)
                ? otherBeans()
                : Stream.concat(
                                otherBeans().stream(),
                                Stream.of(
                                        ProcessBook.class,
                                        ProcessDesk.class,
                                        ProcessFlows.class,
                                        ProcessProvider.class,
                                        TenantCarrier.class))
                        .toList();
    }

    private List<Class<?>> otherBeans() {
        return switch (this) {
            case FIRST -> sagasAnd(Receivers.class, FirstNames.class);
            case RENAMED -> sagasAnd(Receivers.class, SecondNames.class);
            case SAGAS -> sagasAnd();
            case PROCESSES -> List.of(Bookkeeper.class, Tenancy.class);
            case ABSENT -> List.of();
        };
    }

    private static List<Class<?>> sagasAnd(Class<?>... others) {
        return Stream.concat(
                        Stream.of(others),
                        Stream.of(
                                Bookkeeper.class,
                                Tenancy.class,
                                Desk.class,
                                ReceiptClerk.class,
                                SagaDesk.class,
                                SagaProvider.class))
                .toList();
    }
}
