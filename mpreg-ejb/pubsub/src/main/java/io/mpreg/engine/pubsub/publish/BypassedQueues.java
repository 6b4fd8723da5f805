package io.mpreg.engine.pubsub.publish;

import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The warning for a queue whose binding matches publications without a guarantee, which it does not
 * get. Each topic is looked at once in a while, so a publication seldom pays for it.
 *
 * <p><b>Threads.</b> Guarded by the sequencer lock; {@link #check} runs after its release.
 */
final class BypassedQueues {

    private static final Logger LOG = System.getLogger(BypassedQueues.class.getName());

    /** The topics that are looked at in one period. */
    private static final int CHECKS = 256;

    private static final long PERIOD_MS = 2_000;

    /** The queues that get a warning. */
    private static final int MAX_WARNINGS = 1_000;

    private final ExchangeContext shared;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final @Nullable TopicName[] checked = new TopicName[CHECKS];
    private long period;

    BypassedQueues(ExchangeContext shared) {
        this.shared = shared;
    }

    /** Notes a publication without a guarantee. */
    void published(UnifiedMessage message) {
        long now = message.timestamp() / PERIOD_MS;
        if (now != period) {
            period = now;
            Arrays.fill(checked, null);
        }
        // A topic whose place another has taken waits for a later period, in which the places
        // differ.
        int place =
                (int)
                        (((message.topic().hashCode() * (2 * now + 1) * 0x9E3779B97F4A7C15L) >>> 32)
                                % CHECKS);
        if (checked[place] == null) {
            checked[place] = message.topic();
            shared.sequencer.defer(() -> check(message));
        }
    }

    private void check(UnifiedMessage message) {
        String topic = message.topic().toString();
        if (topic.startsWith(TopicName.CONTROL_PREFIX)) {
            return;
        }
        List<Interest> bindings =
                shared.router.matching(message.topic()).stream()
                        .filter(any -> any.kind() == InterestKind.QUEUE_BINDING)
                        .toList();
        for (Interest binding : bindings) {
            String queue = binding.id();
            boolean gets =
                    bindings.stream()
                            .anyMatch(
                                    any ->
                                            any.id().equals(queue)
                                                    && any.guaranteeForAll().isPresent());
            if (!gets
                    && !queue.startsWith(TopicName.CONTROL_PREFIX)
                    && warned.size() < MAX_WARNINGS
                    && warned.add(queue)) {
                LOG.log(
                        Logger.Level.WARNING,
                        "queue ''{0}'' is bound to topic ''{1}'', but does not get its publications without a guarantee; publish with AT_LEAST_ONCE, or set all = true on the binding",
                        LogText.of(queue),
                        LogText.of(topic));
            }
        }
    }
}
