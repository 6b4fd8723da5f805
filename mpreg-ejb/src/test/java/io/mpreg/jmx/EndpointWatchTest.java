package io.mpreg.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.transport.spi.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Clients get a close frame when the server stops. */
class EndpointWatchTest {

    private final SessionNode node = new SessionNode();
    private final WireClient client = node.connect();
    private final AtomicBoolean paused = new AtomicBoolean();

    private record Socket(boolean delaysShutdown, List<Boolean> closed) implements Channel {
        @Override
        public void send(byte[] frame, Sent sent) {
            sent.sent();
        }

        @Override
        public void close(int code, String reason) {
            closed.add(delaysShutdown);
        }
    }

    @Test
    void closesConnectionsThatDelayTheShutdownLast() {
        List<Boolean> closed = new ArrayList<>();
        Caller caller = new Caller("test", "", Set.of(), Caller.Origin.REMOTE);
        for (int i = 0; i < 40; i++) {
            node.sessions.open(caller, new Socket(i % 2 == 0, closed));
        }
        node.sessions.closeRemote("stopping");
        assertThat(closed).hasSize(40).isSorted();
    }

    private Consumer<Boolean> closing() {
        return EndpointWatch.closing(node.sessions, null, isPaused -> {});
    }

    @Test
    void aPauseThatHoldsTheLockOfTheMBeanIsNoticedAndStopsNoTimer() {
        Object controller = new Object();
        BooleanSupplier read =
                () -> {
                    synchronized (controller) {
                        return paused.get();
                    }
                };
        try (EndpointWatch watch =
                new EndpointWatch(node.time, new ThreadTimers(Thread::new), read, closing())) {
            synchronized (controller) {
                for (int poll = 0; poll < 1000 && client.closeCode == 0; poll++) {
                    node.time.advance(EndpointWatch.INTERVAL);
                    LockSupport.parkNanos(poll * 50_000L);
                }
            }
        }
        assertThat(client.closeCode).isEqualTo(1001);
    }

    /** Stands for the container's class that pauses one message-driven bean. */
    private static final class MessageEndpointFactory {
        static void deactivate(Runnable meanwhile) {
            meanwhile.run();
        }
    }

    @Test
    void thePauseOfOneBeanHoldsThatLockTooAndClosesNothing() {
        Object controller = new Object();
        AtomicReference<Thread> reader = new AtomicReference<>(Thread.currentThread());
        BooleanSupplier read =
                () -> {
                    reader.set(Thread.currentThread());
                    synchronized (controller) {
                        return false;
                    }
                };
        try (EndpointWatch watch =
                new EndpointWatch(node.time, new ThreadTimers(Thread::new), read, closing())) {
            synchronized (controller) {
                MessageEndpointFactory.deactivate(
                        () -> {
                            node.time.advance(EndpointWatch.INTERVAL);
                            while (reader.get().getState() != Thread.State.BLOCKED) {
                                Thread.onSpinWait();
                            }
                            node.time.advance(EndpointWatch.INTERVAL.multipliedBy(20));
                        });
            }
        }
        assertThat(client.closeCode).isZero();
    }

    @Test
    void closesClientsWhenTheEndpointsPause() {
        try (EndpointWatch watch =
                new EndpointWatch(node.time, node.time, paused::get, closing())) {
            node.time.advance(EndpointWatch.INTERVAL.multipliedBy(10));
            assertThat(client.closeCode).isZero();
            paused.set(true);
            node.time.advance(EndpointWatch.INTERVAL);
            assertThat(client.closeCode).isEqualTo(1001);
        }
        WireClient later = node.connect();
        node.time.advance(EndpointWatch.INTERVAL.multipliedBy(10));
        assertThat(later.closeCode).isZero();
    }
}
