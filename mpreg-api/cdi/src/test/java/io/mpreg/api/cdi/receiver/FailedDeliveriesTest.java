package io.mpreg.api.cdi.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.websphere.ejbcontainer.EJBStoppedException;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Outage;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import io.mpreg.wire.queue.Postponements;
import jakarta.ejb.NoSuchEJBException;
import jakarta.resource.ResourceException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.eclipse.microprofile.faulttolerance.exceptions.BulkheadException;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.Test;

/** The failures that cost an attempt, on a clock that skips every pause. */
@SuppressWarnings("UnusedMethod") // called by reflection through Partial
class FailedDeliveriesTest {

    private final List<Duration> pauses = new ArrayList<>();
    private final List<String> settled = new ArrayList<>();
    private final CallsInFlight running = new CallsInFlight();
    private final Receiver receiver = new Receivers().add(Receiver.Kind.CONSUMER, "bill");
    private final FailedDeliveries failed =
            new FailedDeliveries(
                    receiver,
                    new FailureRule(receiver, Edition.DEFAULT, this::millis, null, "its messages"),
                    running,
                    Partial.of(ClientThreads.class, this),
                    any -> false);

    long millis() {
        return 0;
    }

    Runnable after(Duration delay, Runnable action) {
        pauses.add(delay);
        action.run();
        return () -> {};
    }

    private void fail(int times, Throwable failure) {
        Object delivery =
                new Object() {
                    Ulid messageId() {
                        return new Ulid(1, 1);
                    }

                    String queue() {
                        return "orders";
                    }

                    int attempt() {
                        return 1;
                    }

                    CompletionStage<Boolean> keepAlive(Duration unusedTime) {
                        return CompletableFuture.completedFuture(true);
                    }

                    CompletionStage<Boolean> nack(Refusal refusal) {
                        return CompletableFuture.completedFuture(
                                settled.add(
                                        Postponements.is(refusal)
                                                ? "POSTPONE"
                                                : refusal.action().name()));
                    }

                    CompletionStage<Boolean> nack(Refusal refusal, ExceptionText unusedException) {
                        return nack(refusal);
                    }
                };
        for (int i = 0; i < times; i++) {
            failed.settle(Partial.of(Delivery.class, delivery), failure);
        }
    }

    @Test
    void aFailureDuringTheStartCostsNoAttempt() {
        running.startsWith(settled::isEmpty);
        fail(2, new IllegalStateException("no such table"));

        assertThat(settled).containsExactly("POSTPONE", "REQUEUE");
    }

    @Test
    void aDatabaseThatIsAwayNeverCostsAnAttemptAndIsAskedLessOften() {

        fail(100, new SQLException("link failure", "08S01", new ConnectException("refused")));

        assertThat(settled).hasSize(100).containsOnly("RELEASE");
        assertThat(pauses)
                .isSorted()
                .startsWith(Duration.ofMillis(125))
                .endsWith(Duration.ofSeconds(4));
        assertThat(running.await(Duration.ZERO)).isZero();

        failed.succeeded();
        fail(1, MpregException.of(ErrorCode.UNAVAILABLE, "the queue's owner is away"));
        assertThat(pauses).hasSize(101).endsWith(Duration.ofMillis(125));
    }

    @Test
    void aMessageThatBreaksTheConnectionEachTimeUsesUpItsAttempts() {
        fail(Receiver.MAX_EXCUSES + 2, new SQLException("packet too large", "08S01"));

        assertThat(settled).startsWith("RELEASE").endsWith("RELEASE", "REQUEUE", "REQUEUE");
    }

    @Test
    void aPoolThatHasNoConnectionIsExcusedButNoConstraintThatFailsInTheCommit() {
        fail(1, new SQLException(new ResourceException("IJ000461: could not enlist")));
        fail(1, new ResourceException(new SQLException("duplicate", "23505")));

        assertThat(settled).containsExactly("RELEASE", "REQUEUE");
    }

    @Test
    void anOpenBreakerOrAFullBulkheadNeverCostsAnAttempt() {
        fail(50, new CircuitBreakerOpenException());
        fail(50, new IllegalStateException(new BulkheadException()));

        assertThat(settled).hasSize(100).containsOnly("POSTPONE");
    }

    @Test
    void aMessageWhoseOwnRetriesOpenTheBreakerUsesAnAttempt() {
        Exception refusal = new CircuitBreakerOpenException();
        Outage.noteFailedTry(refusal, new IllegalStateException("no such customer"));

        fail(1, refusal);

        assertThat(settled).containsExactly("REQUEUE");
    }

    @Test
    void anEjbThatStopsBeforeItsApplicationIsExcused() {
        fail(1, new NoSuchEJBException("gone", new EJBStoppedException()));
        fail(1, new NoSuchEJBException("removed"));

        assertThat(settled).containsExactly("RELEASE", "REQUEUE");
    }

    @Test
    void thePayloadInAFailureBeginsNoLineOfTheLog() {
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(FailedDeliveries.class.getName());
        Handler handler =
                new StreamHandler() {
                    @Override
                    public synchronized void publish(LogRecord entry) {
                        lines.addAll(new SimpleFormatter().format(entry).lines().toList());
                    }
                };
        logger.addHandler(handler);
        try {
            fail(1, new IllegalStateException("cannot bill a\nforged"));
        } finally {
            logger.removeHandler(handler);
        }

        assertThat(lines).anyMatch(line -> line.endsWith("cannot bill a\\nforged"));
        assertThat(lines).noneMatch(line -> line.startsWith("forged"));
    }
}
