package io.mpreg.bench.database.app.dbos;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Workflow;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import io.mpreg.bench.database.app.Books;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;

/** Sagas on DBOS. Each step commits its row with its outcome, and runs on the caller's thread. */
@ApplicationScoped
public class DbosSagas implements Transport {
    @Inject Books books;

    private Shipping shipping;

    /** The workflow, as DBOS intercepts it. */
    public interface Shipping {
        long ship(long number) throws SQLException;
    }

    /** The steps. They pass only the order's number, so DBOS stores less than MPREG. */
    public static class InThreeSteps implements Shipping {
        private final JdbcStepFactory steps;

        InThreeSteps(JdbcStepFactory steps) {
            this.steps = steps;
        }

        @Override
        @Workflow
        public long ship(long number) throws SQLException {
            ShopOrder order = ShopOrder.of(number, 0);
            for (String table : List.of("reservations", "payments", "shipments")) {
                JdbcStepFactory.TransactionalRunnable<SQLException> step =
                        connection -> Books.insert(connection, table, order);
                steps.txStep(step, table);
            }
            return number;
        }
    }

    @PostConstruct
    void launch() {
        DBOS dbos =
                new DBOS(
                        DBOSConfig.defaults("shop")
                                .withAppVersion("1")
                                .withDataSource(books.source())
                                .withUseListenNotify(false));
        shipping =
                dbos.registerProxy(
                        Shipping.class,
                        new InThreeSteps(new JdbcStepFactory(dbos, books.source())));
        dbos.launch();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public long send(Part part, ShopOrder order) throws SQLException {
        return shipping.ship(order.number());
    }
}
