package io.mpreg.bench.database.app;

import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.Flow;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A workflow that writes a dozen rows, one after the other. */
public abstract class Chain implements Transport {
    public static final int ROWS = 12;

    @Inject Sagas sagas;
    @Inject @MpregService Steps steps;

    abstract void define(Flow flow, ShopOrder order);

    @Override
    public boolean isReady() {
        return sagas.isReady();
    }

    @Override
    public long send(Part part, ShopOrder order) throws Exception {
        sagas.run("chain", flow -> define(flow, order));
        return order.number();
    }

    /** A step of one graph for each row. */
    @ApplicationScoped
    public static class OfSteps extends Chain {
        @Override
        void define(Flow flow, ShopOrder order) {
            for (int left = ROWS; left > 0; left--) {
                flow.run(steps::enter, order, left);
            }
        }
    }

    /** A stage for each row. */
    @ApplicationScoped
    public static class OfStages extends Chain {
        @Override
        void define(Flow flow, ShopOrder order) {
            flow.then(steps::enterThen, order, ROWS);
        }
    }

    /** A round for each row. */
    @ApplicationScoped
    public static class OfRounds extends Chain {
        @Override
        void define(Flow flow, ShopOrder order) {
            flow.repeat(steps::enterAndRepeat, order, ROWS);
        }
    }
}
