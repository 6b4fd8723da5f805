package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Step;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A remote client's flow refers to a field that a result lacks. */
class AbsentFieldsTest extends ClusterFixture {
    record Order(String coupon) {}

    @MpregService("shop")
    interface Shop {
        @MpregFunction("mpreg.echo")
        Order load(Map<String, String> json);

        @MpregFunction("mpreg.echo")
        String bill(String coupon);
    }

    private void startFlow() {
        MpregClient mpreg = lab.remoteClient("a");
        Shop shop = MpregServices.proxy(mpreg, Shop.class);
        Flow flow = mpreg.workflows().define("orders", "1");
        Step<Order> order = flow.call(shop::load, Map.of());
        flow.call(shop::bill, order.field(Order::coupon)).delay(Duration.ofSeconds(5));
        lab.await(mpreg.rpc().submitAsync(flow.request()));
    }

    @Test
    void itIsNullAlsoAfterAMove() {
        start();
        startFlow();
        lab.stop("a");
        lab.pass(10_000);
        assertThat(steps("1")).containsExactly("{}", "null");
    }
}
