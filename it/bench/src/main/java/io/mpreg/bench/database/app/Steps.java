package io.mpreg.bench.database.app;

import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.Stage;
import io.mpreg.bench.beans.app.ShopOrder;

/** The steps of a saga, each of which writes a row. */
@MpregService("warehouse")
public interface Steps {
    ShopOrder reserve(ShopOrder order);

    ShopOrder charge(ShopOrder order);

    void ship(ShopOrder order);

    void cancel(ShopOrder order);

    void enter(ShopOrder order, int left);

    Stage enterThen(ShopOrder order, int left);

    Stage enterAndRepeat(ShopOrder order, int left);
}
