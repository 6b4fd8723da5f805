package io.mpreg.client;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.engine.session.Session;
import io.mpreg.wire.ws.CloseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The temporary queue of a remote client, whose connection breaks. */
@Timeout(60)
class RemoteTemporariesTest {
    private final RecordedNodes nodes =
            RecordedNodes.alone(
                    List.of(
                            "mpreg.transport.secured=true",
                            "mpreg.security.default=deny",
                            "mpreg.security.rule.a=allow subscribe on t.# to user:ann",
                            "mpreg.security.rule.b=allow consume on work to user:bob",
                            "mpreg.security.rule.d=allow browse,monitor,call on # to user:sue",
                            "mpreg.security.rule.c=allow all on # to application:operator"));
    private final QueueClient operator = nodes.node().client("operator", Codecs.plain()).queues();
    private final Line ann = new Line("ann");
    private final TemporaryQueue queue = ann.client.queues().createTemporary(QueueType.FIFO);
    private final List<Integer> got = new ArrayList<>();
    private final Consumer consumer =
            ann.client
                    .queues()
                    .consume(
                            queue.name(),
                            Integer.class,
                            one -> {
                                got.add(one.body());
                                one.ack();
                            });
    private boolean settling;

    @AfterEach
    void stop() {
        ann.client.close();
        nodes.close();
    }

    private void pass(Duration time) {
        if (!settling) {
            settling = true;
            nodes.time().advance(time);
            settling = false;
        }
    }

    private void publish(int number) {
        nodes.node()
                .client("operator", Codecs.plain())
                .topics()
                .publish(Publication.on("t.a").payload(number).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    @Test
    void itKeepsItsMessagesAndBindingsThroughABreakWhetherOrNotTheNodeHasNoticed() {
        ann.client.queues().bind(QueueBinding.of(queue.name(), "t.#"));
        ann.cut();
        ann.session.closed("cut");
        pass(Duration.ofSeconds(10));
        publish(1);
        ann.away = false;
        pass(Duration.ofSeconds(40));

        Session former = ann.session;
        ann.cut();
        ann.away = false;
        pass(Duration.ofSeconds(1));
        former.closed("cut");
        pass(Duration.ofSeconds(40));
        publish(2);
        pass(Duration.ofSeconds(1));

        assertThat(got).containsExactly(1, 2);
        assertThat(queue.ended()).isNotDone();
    }

    @Test
    void itOutlastsALinkThatTheClientGivesUpForItsSilence() {
        Session former = ann.session;
        ann.stalled = true;
        while (ann.stalled) {
            pass(Duration.ofSeconds(1));
        }
        pass(Duration.ofSeconds(40));
        operator.send(queue.name(), 1);
        pass(Duration.ofSeconds(1));

        assertThat(ann.session).isNotSameAs(former);
        assertThat(got).containsExactly(1);
        assertThat(queue.ended()).isNotDone();
    }

    @Test
    void aCloseWithoutALinkReachesTheNodeAndTheConsumersOnTheNextOne() {
        ann.cut();
        queue.close();
        ann.away = false;
        pass(Duration.ofSeconds(5));

        assertThat(operator.list()).isEmpty();
        fails(ErrorCode.NOT_FOUND, () -> consumer.ended().toCompletableFuture().getNow(null));
    }

    @Test
    void aClientThatReturnsTooLateLearnsOfTheEnd() {
        ann.cut();
        ann.session.closed("cut");
        pass(Duration.ofSeconds(31));
        assertThat(operator.list()).isEmpty();
        ann.away = false;
        pass(Duration.ofSeconds(15));
        fails(ErrorCode.NOT_FOUND, () -> queue.ended().toCompletableFuture().getNow(null));
        fails(ErrorCode.NOT_FOUND, () -> consumer.ended().toCompletableFuture().getNow(null));
    }

    @Test
    void itEndsAtOnceWithItsHandleItsClientOrAnOperatorsWord() {
        TemporaryQueue deleted = ann.client.queues().createTemporary(QueueType.FIFO);
        TemporaryQueue last = ann.client.queues().createTemporary(QueueType.FIFO);
        queue.close();
        operator.delete(deleted.name());
        pass(Duration.ofMillis(10));
        assertThat(queue.ended()).isCompleted();
        assertThat(deleted.ended()).isCompletedExceptionally();
        assertThat(operator.list()).containsExactly(last.name());

        ann.client.close();
        pass(Duration.ofMillis(10));
        assertThat(last.ended()).isCompleted();
        assertThat(operator.list()).isEmpty();
    }

    @Test
    void itsClientLearnsThatItHasOverflowed() {
        consumer.close();
        ann.client.queues().configure(QueueSpec.builder(queue.name()).maxDepth(1).build());
        ann.client.queues().bind(QueueBinding.of(queue.name(), "t.#"));
        publish(1);
        publish(2);
        pass(Duration.ofMillis(10));
        fails(ErrorCode.LIMIT_REACHED, () -> queue.ended().toCompletableFuture().getNow(null));
    }

    @Test
    void whoeverOverseesAllCallsDoesNotBrowseIt() {
        try (RemoteMpregClient sue = new Line("sue").client) {
            assertThat(sue.queues().info(queue.name())).isPresent();
            fails(ErrorCode.FORBIDDEN, () -> sue.queues().browse(queue.name(), 1));
            fails(ErrorCode.FORBIDDEN, () -> sue.queues().deadLetters(queue.name(), 1));
        }
    }

    @Test
    void itsNameIsTheRightToReplyAndToNothingElse() {
        String name = queue.name();
        try (RemoteMpregClient bob = new Line("bob").client;
                RemoteMpregClient eve = new Line("eve").client) {
            bob.queues().send(name, 1);
            fails(ErrorCode.FORBIDDEN, () -> bob.queues().consume(name, Integer.class, any -> {}));
            fails(ErrorCode.FORBIDDEN, () -> bob.queues().browse(name, 1));
            fails(ErrorCode.FORBIDDEN, () -> bob.queues().purge(name));
            fails(ErrorCode.FORBIDDEN, () -> bob.queues().delete(name));
            fails(ErrorCode.FORBIDDEN, () -> eve.queues().send(name, 2));
            fails(ErrorCode.FORBIDDEN, () -> eve.queues().createTemporary(QueueType.FIFO));
        }
        fails(ErrorCode.FORBIDDEN, () -> ann.client.queues().bind(QueueBinding.of(name, "other")));
        assertThat(ann.client.queues().browse(name, 1)).isEmpty();
        assertThat(got).containsExactly(1);
    }

    @Test
    void itsClientTakesAndHoldsWithoutARuleAndACommitOutlastsIt() {
        consumer.close();
        operator.send(queue.name(), 1);
        operator.send(queue.name(), 2);
        PullConsumer<Integer> pull =
                ann.client
                        .queues()
                        .openPull(ConsumerSpec.of(queue.name()).autoAck(false), Integer.class);
        Supplier<TransactionWork> next =
                () ->
                        new TransactionWork(
                                List.of(),
                                List.of(
                                        Acknowledgement.of(
                                                pull.take(Duration.ZERO).orElseThrow())));
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});

        ann.client.transactions().execute(new Ulid(1, 0), next.get());
        ann.client.transactions().branches().prepare(branch, next.get());
        assertThat(operator.info(queue.name()).orElseThrow().stats())
                .extracting(QueueStats::acknowledged, QueueStats::held)
                .map(Object::toString)
                .containsExactly("1", "1");

        queue.close();
        assertThat(ann.client.transactions().branches().commit(branch))
                .isEqualTo(BranchState.COMMITTED);
        assertThat(ann.client.transactions().branches().recover()).isEmpty();
    }

    /** A user's client. The node works while it sends, so that a blocking call needs no thread. */
    private final class Line implements Connector, ClientThreads {
        final String user;
        final RemoteMpregClient client;
        boolean away;

        /** True while the node's frames do not arrive, until the client closes the link. */
        boolean stalled;

        Session session;
        Link.Inbound inbound;

        Line(String user) {
            this.user = user;
            this.client =
                    new ProtocolClient(
                                    this,
                                    ClientSettings.of("test"),
                                    this,
                                    new ApplicationCodec.Unbound(Codecs.plain()))
                            .start();
        }

        /** Ends the link for the client alone, and refuses new ones. */
        void cut() {
            away = true;
            inbound.closed("cut");
        }

        @Override
        public CompletionStage<Link> open(Link.Inbound to) {
            if (away) {
                return CompletableFuture.failedFuture(ClientFailures.unavailable("no way"));
            }
            Session opened =
                    nodes.connect(
                            user,
                            Set.of(),
                            frame -> {
                                if (!stalled) {
                                    to.frame(frame);
                                }
                            });
            session = opened;
            inbound = to;
            return CompletableFuture.completedFuture(
                    new Link() {
                        @Override
                        public void send(byte[] frame) {
                            opened.frame(frame);
                            pass(Duration.ofMillis(10));
                        }

                        @Override
                        public void close() {
                            close(CloseCode.NORMAL);
                        }

                        @Override
                        public void close(int code) {
                            stalled = false;
                            opened.closed("closed", code);
                            to.closed("closed");
                        }
                    });
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "here";
        }

        @Override
        public Executor callbacks() {
            return Runnable::run;
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            return nodes.time().schedule(delay, action)::cancel;
        }

        @Override
        public long millis() {
            return Duration.ofNanos(nodes.time().nanos()).toMillis();
        }

        @Override
        public void close() {}
    }
}
