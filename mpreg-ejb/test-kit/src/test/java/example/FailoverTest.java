package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@MpregClusterTest(beans = FailoverTest.Shipping.class)
class FailoverTest {
    @ApplicationScoped
    static class Shipping {
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "parcels")
        @MpregReplicas(3)
        void ship(int parcel) {
            mpreg.counters().increment("shipped");
        }
    }

    @Test
    void parcelsAreShippedAfterACrash(TestCluster cluster, MpregClient mpreg) {
        cluster.ownerOf("parcels").kill();
        cluster.advance(Duration.ofSeconds(10)); // the other two elect a leader

        mpreg.queues().send("parcels", 17);
        cluster.settle();
        assertEquals(1, mpreg.counters().get("shipped"));
    }
}
