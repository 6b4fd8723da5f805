package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@MpregTest(beans = NightlyTest.Reports.class)
class NightlyTest {
    @ApplicationScoped
    static class Reports {
        @Inject MpregClient mpreg;

        @MpregSchedule(cron = "0 3 * * *", zone = "Europe/Berlin")
        void nightly() {
            mpreg.counters().increment("reports");
        }
    }

    @Test
    void threeNightsMakeThreeReports(MpregClient mpreg, TestNode node) {
        node.advance(Duration.ofDays(3));
        assertEquals(3, mpreg.counters().get("reports"));
    }
}
