package io.mpreg.wire.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.monitor.MonitorForms;
import org.junit.jupiter.api.Test;

/** A client reads the replies of earlier and later nodes, which no recording has. */
class OtherVersionsTest {

    private static <T> T read(Operation<?, T> operation, String reply) {
        return operation.reply().fromBytes(reply.replace('\'', '"').getBytes(UTF_8));
    }

    @Test
    void kindsThatOnlyALaterNodeKnowsAreSkipped() {
        String rules = "{'rules':[{'rule':'r','pattern':'a','kinds':['STREAM','RPC']}]}";
        assertThat(read(FederationForms.RULES, rules).get(0).kinds())
                .containsExactly(FederationKind.RPC);
    }

    @Test
    void systemsThatOnlyALaterNodeKnowsAreSkipped() {
        String health = "{'status':'HEALTHY','systems':{'stream':{},'rpc':{'status':'HEALTHY'}}}";
        assertThat(read(MonitorForms.HEALTH, health).systems()).containsOnlyKeys(MpregSystem.RPC);
    }

    @Test
    void theShortagesOfAnEarlierNodeAreItsReasons() {
        String health = "{'status':'DEGRADED','shortages':['memory']}";
        assertThat(read(MonitorForms.HEALTH, health).reasons()).containsExactly("memory");
    }

    @Test
    void aLatencyWithoutNanosecondsIsReadInMilliseconds() {
        String events =
                "{'events':[{'system':'RPC','latencyMs':3},{'system':'RPC','latencyMs':3,'latencyNs':2500000}]}";
        assertThat(read(MonitorForms.TIMELINE, events).items())
                .extracting(MonitorEvent::latencyMs)
                .containsExactly(3.0, 2.5);
    }

    @Test
    void aMetricWithoutAValueIsLeftOut() {
        assertThat(read(MonitorForms.METRICS, "{'metrics':{'a':null,'b':1}}"))
                .containsOnlyKeys("b");
    }
}
