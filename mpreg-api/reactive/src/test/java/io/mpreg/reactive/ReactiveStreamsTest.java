package io.mpreg.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import org.reactivestreams.tck.PublisherVerification;
import org.reactivestreams.tck.SubscriberBlackboxVerification;
import org.reactivestreams.tck.TestEnvironment;
import org.testng.ITestResult;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;

/** The TCK of Reactive Streams against a node. TestNG runs it, and each result becomes a test. */
@Tag("slow")
class ReactiveStreamsTest {

    private static final List<Channels> OPENED = new CopyOnWriteArrayList<>();
    private static ApplicationRig rig;

    @BeforeAll
    static void start() {
        rig = new ApplicationRig().startNode();
    }

    @AfterAll
    static void stop() {
        OPENED.forEach(channels -> channels.stop(Duration.ZERO));
        rig.close();
    }

    @TestFactory
    Stream<DynamicTest> aChannelFromAQueue() {
        return run(FromQueue.class);
    }

    @TestFactory
    Stream<DynamicTest> aChannelFromATopic() {
        return run(FromTopic.class);
    }

    @TestFactory
    Stream<DynamicTest> anOutgoingChannel() {
        return run(Outgoing.class);
    }

    private static Stream<DynamicTest> run(Class<?> verification) {
        TestListenerAdapter results = new TestListenerAdapter();
        TestNG testNg = new TestNG(false);
        testNg.setVerbose(0);
        testNg.setTestClasses(new Class<?>[] {verification});
        testNg.addListener(results);
        testNg.run();
        assertThat(results.getPassedTests()).isNotEmpty();
        return Stream.of(
                        results.getPassedTests(),
                        results.getFailedTests(),
                        results.getSkippedTests())
                .flatMap(List::stream)
                .map(result -> dynamicTest(result.getName(), () -> judge(result)));
    }

    private static void judge(ITestResult result) throws Throwable {
        if (result.getStatus() == ITestResult.SKIP
                && result.getName().matches("(untested|optional)_.*")) {
            Assumptions.abort(result.getThrowable().getMessage());
        }
        if (!result.isSuccess()) {
            throw result.getThrowable();
        }
    }

    private static Channels channels() {
        Channels channels = rig.channels(long.class);
        OPENED.add(channels);
        return channels;
    }

    /** A long wait for the signals that must come, and a short one for those that must not. */
    private static TestEnvironment environment() {
        return new TestEnvironment(5_000, 40, 10);
    }

    /**
     * A channel ends only with its application. So each subscriber has an application of its own,
     * which stops after the last message.
     */
    public abstract static class Incoming extends PublisherVerification<Message<?>> {

        private static final int AHEAD = 20;

        Incoming() {
            super(environment(), 300);
        }

        abstract String attribute();

        abstract void supply(String name, long number);

        @Override
        public Publisher<Message<?>> createPublisher(long elements) {
            return subscriber -> {
                Channels channels = channels();
                String name = UUID.randomUUID().toString();
                channels.incoming(ChannelConfig.of("in", attribute() + "=" + name))
                        .subscribe(
                                subscriber == null
                                        ? null
                                        : new Supplied(subscriber, channels, name, elements));
                ChannelCase.await().until(() -> !channels.missesPublications());
                for (long i = 0; i < Math.min(AHEAD, elements); i++) {
                    supply(name, i);
                }
                if (elements == 0) {
                    channels.stop(Duration.ZERO);
                }
            };
        }

        @Override
        public Publisher<Message<?>> createFailedPublisher() {
            Channels channels = channels();
            channels.stop(Duration.ZERO);
            return channels.incoming(ChannelConfig.of("in", attribute() + "=stopped"));
        }

        /** Passes all signals on, acknowledges, and supplies a further message for each. */
        private final class Supplied implements Subscriber<Message<?>> {
            private final Subscriber<? super Message<?>> subscriber;
            private final Channels channels;
            private final String name;
            private final long elements;
            private final AtomicLong passed = new AtomicLong();
            private final AtomicBoolean failed = new AtomicBoolean();

            Supplied(
                    Subscriber<? super Message<?>> subscriber,
                    Channels channels,
                    String name,
                    long elements) {
                this.subscriber = subscriber;
                this.channels = channels;
                this.name = name;
                this.elements = elements;
            }

            @Override
            public void onSubscribe(Subscription subscription) {
                subscriber.onSubscribe(
                        new Subscription() {
                            @Override
                            public void request(long messages) {
                                subscription.request(messages);
                                // The TCK looks for the error only once, whatever its time-out.
                                if (messages <= 0) {
                                    ChannelCase.await().until(failed::get);
                                }
                            }

                            @Override
                            public void cancel() {
                                subscription.cancel();
                            }
                        });
            }

            @Override
            public void onNext(Message<?> message) {
                message.ack();
                subscriber.onNext(message);
                long count = passed.incrementAndGet();
                if (count == elements) {
                    channels.stop(Duration.ZERO);
                } else if (count <= elements - AHEAD) {
                    supply(name, count + AHEAD);
                }
            }

            @Override
            public void onError(Throwable failure) {
                subscriber.onError(failure);
                failed.set(true);
            }

            @Override
            public void onComplete() {
                subscriber.onComplete();
            }
        }
    }

    public static class FromQueue extends Incoming {
        @Override
        String attribute() {
            return "queue";
        }

        @Override
        void supply(String name, long number) {
            rig.other().queues().send(name, number);
        }
    }

    public static class FromTopic extends Incoming {
        @Override
        String attribute() {
            return "topic";
        }

        @Override
        void supply(String name, long number) {
            rig.other().topics().publish(name, number);
        }
    }

    public static class Outgoing extends SubscriberBlackboxVerification<Message<?>> {

        public Outgoing() {
            super(environment());
        }

        @Override
        public Subscriber<Message<?>> createSubscriber() {
            return channels().outgoing(ChannelConfig.of("out"));
        }

        @Override
        public Message<?> createElement(int element) {
            return Message.of(element);
        }
    }
}
