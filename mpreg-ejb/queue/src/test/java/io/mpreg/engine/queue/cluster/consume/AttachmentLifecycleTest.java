package io.mpreg.engine.queue.cluster.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.consume.AttachmentLifecycle.Event;
import io.mpreg.engine.queue.cluster.consume.AttachmentLifecycle.State;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.PullGrant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The transitions of a roaming consumer, by what its owners are told. */
class AttachmentLifecycleTest {

    private final AttachmentLifecycle life = new AttachmentLifecycle();
    private final List<String> told = new ArrayList<>();

    private final class Recording implements OwnerAttachment {
        private final String node;

        Recording(String node) {
            this.node = node;
        }

        @Override
        public Member owner() {
            return new Member(node, 1);
        }

        @Override
        public boolean isAccepted() {
            return true;
        }

        @Override
        public Optional<StreamStart> start() {
            return Optional.empty();
        }

        @Override
        public long rank() {
            return 1;
        }

        @Override
        public CompletableFuture<Void> ended() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Boolean> readAhead(int deliveries) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PullGrant grant(int max) {
            throw new AssertionError("the lifecycle makes no grants");
        }

        @Override
        public void request(int deliveries) {
            told.add(node + " +" + deliveries);
        }

        @Override
        public CompletableFuture<?> end(ConsumerEnd how) {
            told.add(node + " " + how);
            return ended();
        }
    }

    @Test
    void eachNewOwnerGetsAllCreditSoFar() {
        life.request(2);
        life.attach(new Recording("a"));
        life.request(3);
        life.fire(Event.LOSE);
        assertThat(life.state()).isEqualTo(State.SEEKING);
        life.request(4);
        life.attach(new Recording("b"));

        assertThat(told).containsExactly("a +2", "a +3", "b +9");
    }

    @Test
    void aSuspendedConsumerHoldsNoAttachmentUntilItResumes() {
        life.attach(new Recording("a"));
        life.fire(Event.SUSPEND);
        life.fire(Event.LOSE);
        life.attach(new Recording("b"));
        assertThat(life.present()).isNull();
        life.fire(Event.RESUME);
        life.attach(new Recording("c"));

        assertThat(told).containsExactly("a LOST", "b LOST");
        assertThat(life.state()).isEqualTo(State.ATTACHED);
    }

    @Test
    void anEndedConsumerKeepsItsAttachmentUntilItIsSuspended() {
        OwnerAttachment last = new Recording("a");
        life.attach(last);
        assertThat(life.fire(Event.END)).isSameAs(last);
        assertThat(told).isEmpty();

        life.fire(Event.SUSPEND);
        life.fire(Event.SUSPEND);
        assertThat(told).containsExactly("a LOST");
    }

    /** Tries all histories of five events in which only a consumer without one attaches. */
    @Test
    void anEndIsFinalAndNoAttachmentIsLeftBehind() {
        Event[] events = Event.values();
        for (int history = 0; history < Math.pow(events.length, 5); history++) {
            AttachmentLifecycle one = new AttachmentLifecycle();
            boolean ended = false;
            int open = 0;
            told.clear();
            for (int rest = history, step = 0; step < 5; step++, rest /= events.length) {
                Event event = events[rest % events.length];
                if (event != Event.ATTACH) {
                    // The consumer itself ends an attachment that it has lost.
                    open -= one.fire(event) != null && event == Event.LOSE ? 1 : 0;
                } else if (one.present() == null) {
                    one.attach(new Recording("a"));
                    open++;
                }
                ended |= event == Event.END;

                assertThat(one.state() == State.ENDED).isEqualTo(ended);
                assertThat(open - told.size()).isEqualTo(one.present() == null ? 0 : 1);
                assertThat(ended || (one.state() == State.ATTACHED) == (one.present() != null))
                        .isTrue();
            }
        }
    }
}
