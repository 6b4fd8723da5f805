package io.mpreg.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.mpreg.engine.time.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientTrafficTest {
    private final VirtualTime time = new VirtualTime();
    private final ClientTraffic traffic = new ClientTraffic(time, time);

    @Test
    void sourcesBeyondTheBoundAreSummedAndNothingIsLost() {
        int all = 3 * ClientTraffic.MAX_SOURCES;
        for (int i = 0; i < all; i++) {
            TrafficMeter meter =
                    traffic.ofRequests(TrafficSource.remote("ws host" + i + ":1", "user" + i));
            meter.open("s" + i);
            meter.close();
        }

        List<ClientTraffic.Rates> rates = traffic.read();
        assertThat(rates.size()).isEqualTo(2 * ClientTraffic.MAX_SOURCES + 1);
        assertThat(
                        rates.stream()
                                .mapToDouble(one -> one.perSecond().get(TrafficCount.CONNECTS))
                                .sum())
                .isEqualTo(all);
    }

    @Test
    void theSampledCacheRequestsOfABusyClientAddUp() {
        TrafficMeter meter = traffic.shared(TrafficSource.local("shop", ""));
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 100 * TrafficMeter.SAMPLED_FROM; i++) {
                meter.cacheRequest(null);
            }
            traffic.read();
        }
        // The tolerance is twelve standard deviations.
        assertThat(traffic.read().get(0).perSecond().get(TrafficCount.CACHE_REQUESTS))
                .isCloseTo(200.0 * TrafficMeter.SAMPLED_FROM, withinPercentage(10));
    }

    @Test
    void anIdleApplicationIsListedUntilItLeaves() {
        TrafficMeter meter = traffic.shared(TrafficSource.local("shop", ""));
        assertThat(traffic.read())
                .extracting(ClientTraffic.Rates::source)
                .containsExactly(meter.source());
        traffic.left("shop");
        assertThat(traffic.read()).isEmpty();
    }
}
