package io.mpreg.api.cdi.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MonitorLoop;
import io.mpreg.wire.monitor.MonitorReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A monitor that misbehaves is reported, and harms nothing. */
class MonitorLoopTest {
    private final TreeMap<Long, Runnable> timers = new TreeMap<>();
    private final List<MonitorReport> reports = new ArrayList<>();
    private long now;
    private int readings;
    private boolean refusing;
    private Executor executor = Runnable::run;

    private final class Threads implements ClientThreads {
        @Override
        public Executor callbacks() {
            return executor;
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            long due = now + delay.toMillis();
            timers.put(due, action);
            return () -> timers.remove(due);
        }

        @Override
        public long millis() {
            return now;
        }

        @Override
        public void close() {}
    }

    private MonitorLoop start(MonitorLoop.Source source) {
        MonitorLoop loop =
                new MonitorLoop("shop", "till", source, new Threads(), Runnable::run, this::take);
        loop.start();
        tick();
        return loop;
    }

    private Optional<MonitorReport.Retry> take(MonitorReport report) {
        if (refusing) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "no node");
        }
        reports.add(report);
        return Optional.empty();
    }

    private void tick() {
        now = timers.firstKey();
        timers.remove(now).run();
    }

    private MonitorReading reading(int index) {
        return reports.get(index).reading().orElseThrow();
    }

    @Test
    void aStopWithdrawsTheMonitorAndLeavesNoTimer() {
        start(MonitorReading::healthy).stop();
        assertThat(reports)
                .extracting(MonitorReport::reading)
                .containsExactly(Optional.of(MonitorReading.healthy()), Optional.empty());
        assertThat(timers).isEmpty();
    }

    @Test
    void anErrorIsReportedAndTheNextReadingTakesPlace() {
        start(
                () -> {
                    if (readings++ == 0) {
                        throw new NoClassDefFoundError("x".repeat(5000));
                    }
                    return MonitorReading.healthy();
                });
        tick();
        assertThat(reading(0).message()).contains("NoClassDefFoundError").hasSize(500);
        assertThat(reading(1)).isEqualTo(MonitorReading.healthy());
    }

    @Test
    void tooManyValuesAreReportedAsAFailure() {
        start(
                () -> {
                    MonitorReading all = MonitorReading.healthy();
                    for (int i = 0; i < 500; i++) {
                        all = all.with("customer." + i, i);
                    }
                    return all;
                });
        assertThat(reading(0).status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(reading(0).message()).contains("at most 50");
    }

    @Test
    void aReadingThatHangsIsReportedAndGetsNoCompany() {
        start(
                () -> {
                    readings++;
                    tick();
                    tick();
                    tick();
                    return MonitorReading.healthy();
                });
        assertThat(readings).isOne();
        assertThat(reports)
                .extracting(report -> report.reading().orElseThrow().message())
                .containsExactly(
                        "it has not answered for 10 s", "it has not answered for 15 s", "");
    }

    @Test
    void reportsGoOnWhenTheNodeIsBack() {
        refusing = true;
        start(MonitorReading::healthy);
        refusing = false;
        tick();
        assertThat(reports).hasSize(1);
    }

    @Test
    void aWithdrawalFollowsAReportThatIsUnderWay() throws InterruptedException {
        Semaphore answers = new Semaphore(0);
        BlockingQueue<MonitorReport> received = new LinkedBlockingQueue<>();
        executor = task -> new Thread(task).start();
        MonitorLoop loop =
                new MonitorLoop(
                        "shop",
                        "till",
                        MonitorReading::healthy,
                        new Threads(),
                        Runnable::run,
                        report -> {
                            received.add(report);
                            answers.acquireUninterruptibly();
                            return Optional.empty();
                        });
        loop.start();
        tick();
        assertThat(received.take().reading()).isPresent();

        executor =
                task -> {
                    Thread withdrawing = new Thread(task);
                    withdrawing.start();
                    while (withdrawing.isAlive()
                            && withdrawing.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                    answers.release(2);
                };
        loop.stop();
        assertThat(received.poll(10, TimeUnit.SECONDS))
                .isNotNull()
                .matches(last -> last.reading().isEmpty());
    }
}
