package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.MpregExport;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In edition 0.5, a neighbour in a secured server calls only what is exported. */
@Tag("slow")
class ExportedFunctionsTest {
    private static final Map<String, String> SECURED =
            Map.of("mpreg.transport.secured", "true", "mpreg.client.compatibility", "0.5");

    /** A bean with one function of each kind. */
    @ApplicationScoped
    public static class Settlement {
        @MpregFunction("settlement.pay")
        public int pay() {
            return 1;
        }

        @MpregFunction("settlement.quote")
        @MpregExport
        public int quote() {
            return 2;
        }
    }

    /** A service. */
    @MpregService("prices")
    public interface Prices {
        int total();
    }

    /** Its provider. */
    @ApplicationScoped
    @MpregProvider
    @MpregExport
    public static class PriceList implements Prices {
        @Override
        public int total() {
            return 3;
        }
    }

    /** A bean that has forgotten its function. */
    @ApplicationScoped
    public static class Forgetful {
        @MpregExport
        public void quote() {}
    }

    @Test
    void aMethodOrItsClassExportsIt() {
        try (TestNode node = TestNode.start(SECURED, Settlement.class, PriceList.class)) {
            RpcClient neighbour =
                    NodeRegistry.current().orElseThrow().client("bank", Codecs.plain()).rpc();

            assertThat(node.bean(MpregClient.class).rpc().call("settlement.pay")).hasToString("1");
            assertThat(neighbour.call("settlement.quote")).hasToString("2");
            assertThat(neighbour.call("prices.total")).hasToString("3");
            assertThatThrownBy(() -> neighbour.call("settlement.pay"))
                    .isInstanceOf(MpregAccessException.class);
        }
    }

    @Test
    void anExportWithoutAFunctionFailsTheDeployment() {
        assertThatThrownBy(() -> TestNode.start(SECURED, Forgetful.class).close())
                .hasMessageContainingAll("@MpregExport", "no function");
    }
}
