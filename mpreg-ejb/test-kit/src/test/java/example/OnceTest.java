package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Locks, leadership and schedules on virtual time. */
class OnceTest {

    @Singleton
    static class Importer {
        final List<String> events = new CopyOnWriteArrayList<>();
        final AtomicBoolean failsOnce = new AtomicBoolean();
        @Inject MpregClient mpreg;

        @MpregElected("importer")
        void begin() {
            events.add("begin");
            if (failsOnce.getAndSet(false)) {
                throw new IllegalStateException("no feed");
            }
        }

        @MpregDeposed("importer")
        void end() {
            events.add("end");
        }
    }

    @Test
    @MpregTest(beans = Importer.class)
    void aLeaderIsDeposedAndReturnsAfterAFailedBeginning(Importer importer, TestNode node) {
        node.advance(Duration.ofMinutes(5));
        assertThat(importer.events).containsExactly("begin");

        FencedLock other = node.takeOver("importer");
        node.advance(Duration.ofMinutes(5));
        assertThat(importer.events).containsExactly("begin", "end");

        importer.failsOnce.set(true);
        other.close();
        node.advance(Duration.ofMinutes(1));
        assertThat(importer.events).containsExactly("begin", "end", "begin", "end", "begin");
    }

    @Test
    @MpregTest(beans = Importer.class)
    void aHolderIsToldOfItsLossAndOthersWaitOnVirtualTime(Importer importer, TestNode node) {
        FencedLock lock = importer.mpreg.locks().tryAcquire("account").orElseThrow();
        AtomicBoolean lost = new AtomicBoolean();
        lock.onLost(() -> lost.set(true));
        assertThatThrownBy(() -> node.client().locks().acquire("account", Duration.ofMinutes(1)))
                .isInstanceOf(MpregTimeoutException.class);
        assertThat(lock.isHeld()).isTrue();

        FencedLock other = node.takeOver("account");

        assertThat(lost).isTrue();
        assertThat(lock.isHeld()).isFalse();
        assertThat(other.isHeld()).isTrue();
        assertThat(other.fence()).isGreaterThan(lock.fence());
    }

    @Singleton
    static class Reports {
        final List<String> runs = new CopyOnWriteArrayList<>();

        @MpregSchedule(
                name = "report",
                cron = "${report.cron:@daily}",
                zone = "Europe/Berlin",
                maxRetries = 1)
        @MpregReplicas(3)
        void report(ZonedDateTime due) {
            runs.add(due.toLocalTime().toString());
            if (due.getMinute() == 2) {
                throw new IllegalStateException("no paper");
            }
        }
    }

    @Test
    @MpregTest(beans = Reports.class, config = "report.cron=1-3 * * * *")
    void aFailedRunIsRepeatedAndBecomesADeadLetter(Reports reports, TestNode node) {
        node.advance(Duration.ofMinutes(5));

        assertThat(reports.runs).containsExactly("01:01", "01:02", "01:02", "01:03");
        assertThat(node.client().queues().deadLetters("mpreg-schedule.report", 9)).hasSize(1);
    }

    @Test
    @MpregTest(beans = Reports.class, config = "mpreg.client.schedules-off=report")
    void aScheduleCanBeTurnedOff(MpregClient mpreg) {
        assertThat(mpreg.schedules().list()).isEmpty();
    }
}
