package io.mpreg.engine.pubsub;

import static io.mpreg.api.topic.SlowConsumerPolicy.BLOCK;
import static io.mpreg.api.topic.SlowConsumerPolicy.COALESCE;
import static io.mpreg.api.topic.SlowConsumerPolicy.DISCONNECT;
import static io.mpreg.api.topic.SlowConsumerPolicy.DROP_OLDEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Compares a persistent name on the queues' journal with a list that follows the manual: what it
 * keeps, refuses, drops and replays under each policy, through absences and restarts.
 */
class PersistentNameModelTest {

    private static final int SEEDS = Integer.getInteger("mpreg.names.seeds", 25);
    private static final int BUFFER = 3;
    private static final Duration LIFE = Duration.ofSeconds(10);

    @Test
    void aNameKeepsRefusesAndDropsWhatTheManualSays() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed);
            try {
                run.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", " + run.policy + ": " + run.log, e);
            }
        }
    }

    private record Sent(int number, boolean guaranteed, int key, boolean expires) {}

    private static final class Run {
        final Random random;
        final SlowConsumerPolicy policy;
        final ExchangeFixture node;
        final List<String> log = new ArrayList<>();
        final List<Sent> waiting = new ArrayList<>();
        final Map<Integer, Sent> latest = new HashMap<>();
        final List<String> drops = new ArrayList<>();
        final Map<DropReason, Long> counts = new EnumMap<>(DropReason.class);
        final ExchangeFixture.Inbox inbox = new ExchangeFixture.Inbox();
        Subscription attached;
        int limit = 4;
        int number;

        boolean backlogStays;

        /** The deliveries that are still to be marked as replayed. */
        int replays;

        /** The fewest messages that have waited for the subscriber. */
        int backlog;

        Run(int seed) {
            random = new Random(seed);
            policy = SlowConsumerPolicy.values()[seed % SlowConsumerPolicy.values().length];
            node = ExchangeFixture.onJournal(settings(), seed).start();
        }

        private PubSubSettings settings() {
            return RecordCopy.of(PubSubSettings.defaults())
                    .with("durableMessages", limit)
                    .with("buffer", BUFFER)
                    .build();
        }

        void run() {
            attach();
            for (int step = 0; step < 120; step++) {
                switch (random.nextInt(30)) {
                    case 0, 1 -> toggle();
                    case 2, 3, 4 -> take(1 + random.nextInt(4));
                    case 5 -> restart();
                    case 6 -> expire();
                    default -> publish();
                }
                node.settle();
            }
            if (attached == null) {
                attach();
            }
            take(waiting.size());
            attached.request(1);
            node.settle();
            assertThat(inbox.messages).isEmpty();
            checkDrops();
        }

        private void toggle() {
            if (attached == null) {
                attach();
            } else {
                log.add("leave");
                attached.close();
                attached = null;
            }
        }

        private void attach() {
            log.add("attach");
            SubscriptionSpec spec =
                    SubscriptionSpec.of("a.#").durable("d").persistent(true).credit(0);
            attached = inbox.on(node.client(), spec.onSlow(policy).keyHeader("key"));
            assertThat(attached.replayed()).isEqualTo(waiting.size());
            backlog = waiting.size();
            replays = waiting.size();
            latest.clear();
            backlogStays = true;
        }

        private void take(int most) {
            List<Sent> next = waiting.subList(0, Math.min(most, waiting.size()));
            if (attached == null || next.isEmpty()) {
                return;
            }
            log.add("take " + next.size());
            attached.request(next.size());
            node.settle();
            assertThat(inbox.bodies())
                    .isEqualTo(next.stream().map(one -> "" + one.number).toList());
            inbox.messages.forEach(one -> assertThat(one.replayed()).isEqualTo(replays-- > 0));
            inbox.messages.clear();
            next.clear();
        }

        private void restart() {
            checkDrops();
            limit = 2 + random.nextInt(5);
            log.add("restart " + limit);
            node.settings = settings();
            node.restart();
            backlogStays = true;
            attached = null;
        }

        private void expire() {
            log.add("expire");
            node.advance(LIFE.plusSeconds(1));
            waiting.stream()
                    .filter(Sent::expires)
                    .toList()
                    .forEach(one -> drop(one, DropReason.EXPIRED));
        }

        private void publish() {
            Guarantee guarantee =
                    random.nextInt(3) == 0
                            ? Guarantee.values()[random.nextInt(Guarantee.values().length)]
                            : Guarantee.FIRE_AND_FORGET;
            Sent sent =
                    new Sent(
                            number++,
                            guarantee != Guarantee.FIRE_AND_FORGET,
                            random.nextInt(12),
                            random.nextInt(5) == 0);
            log.add(sent.number + (sent.guaranteed ? "!" : "") + " k" + sent.key);
            CompletableFuture<PublishReceipt> receipt =
                    node.publish(
                            Publication.on("a.x")
                                    .payload(String.valueOf(sent.number))
                                    .messageId(new Ulid(1, sent.number))
                                    .header("key", "k" + sent.key)
                                    .guarantee(guarantee)
                                    .timeToLive(sent.expires ? LIFE : Duration.ZERO));
            node.settle();
            assertThat(receipt).isDone();
            if (sent.guaranteed && waiting.stream().filter(Sent::guaranteed).count() >= limit) {
                assertLimitReached(receipt);
                return;
            }
            assertThat(receipt.join().isKept()).isEqualTo(sent.guaranteed);
            add(sent);
        }

        private void add(Sent sent) {
            if (policy == COALESCE) {
                coalesce(sent);
            }
            backlog = Math.min(backlog, waiting.size());
            waiting.add(sent);
            int room = attached == null ? limit : Math.max(limit, backlog) + BUFFER;
            boolean keepsOldest =
                    attached != null
                            && !sent.guaranteed
                            && policy != DROP_OLDEST
                            && policy != COALESCE;
            if (keepsOldest && waiting.size() > room) {
                drop(sent, policy == BLOCK ? DropReason.BLOCKED : DropReason.NEWEST);
            }
            for (Sent one : keepsOldest ? List.<Sent>of() : List.copyOf(waiting)) {
                if (!one.guaranteed && waiting.size() > room) {
                    drop(one, one.equals(sent) ? DropReason.NEWEST : DropReason.OLDEST);
                }
            }
            if (keepsOldest && policy == DISCONNECT && waiting.size() - backlog > BUFFER) {
                assertLimitReached(attached.ended().toCompletableFuture());
                attached = null;
            } else if (attached != null) {
                assertThat(attached.ended().toCompletableFuture()).isNotDone();
            }
        }

        /* What a subscriber was told to be its backlog stays until it leaves. */
        private void coalesce(Sent sent) {
            if (attached == null && backlogStays) {
                backlogStays = false;
                waiting.forEach(one -> latest.put(one.key, one));
            }
            Sent replaced = latest.put(sent.key, sent);
            if (waiting.contains(replaced)) {
                drop(replaced, DropReason.COALESCED);
            }
        }

        private void drop(Sent message, DropReason reason) {
            waiting.remove(message);
            drops.add(message.number + " " + reason);
            counts.merge(reason, 1L, Long::sum);
        }

        private void checkDrops() {
            Exchange exchange = node.exchange;
            assertThat(exchange.drops().stream().map(d -> d.messageId().low() + " " + d.reason()))
                    .containsExactlyInAnyOrderElementsOf(drops);
            counts.forEach(
                    (reason, count) ->
                            assertThat(exchange.statistics().dropped())
                                    .containsEntry(reason, count));
            drops.clear();
            counts.clear();
        }

        private static void assertLimitReached(CompletableFuture<?> outcome) {
            assertThatThrownBy(() -> outcome.getNow(null))
                    .cause()
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED));
        }
    }
}
