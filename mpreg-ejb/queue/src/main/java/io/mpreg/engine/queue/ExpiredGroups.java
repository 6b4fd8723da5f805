package io.mpreg.engine.queue;

import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.text.LogText;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The consumer groups that were deleted for lack of use, until a consumer returns and learns of the
 * gap. They have a limit of their own, so that groups with random names displace no persistent
 * name.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class ExpiredGroups {
    private static final System.Logger LOG = System.getLogger(ExpiredGroups.class.getName());

    private final QueueContext shared;
    private final ExpiredNames stored;

    /** A queue deletes a group without waiting for the registry. */
    private final Set<String> unsaved =
            Collections.synchronizedSet(RecentMap.setOfLastAdded(ExpiredNames.MAX_NAMES));

    ExpiredGroups(QueueContext shared, Registry registry) {
        this.shared = shared;
        this.stored = new ExpiredNames(registry, "expired-group");
    }

    void add(String queue, String group) {
        LOG.log(
                System.Logger.Level.INFO,
                "group ''{0}'' of queue ''{1}'' is deleted, because it has had no consumer for {2}",
                LogText.of(group),
                LogText.of(queue),
                shared.settings.groupTime());
        unsaved.add(ReceiverKeys.ofGroup(queue, group));
    }

    /** Starts to store this node's news. */
    void save() {
        for (String key : List.of(unsaved.toArray(new String[0]))) {
            stored.add(key, "", shared.millis())
                    .thenAccept(
                            saved -> {
                                if (saved) {
                                    unsaved.remove(key);
                                }
                            });
        }
    }

    /** Returns whether a consumer continues a group that has expired, and forgets that. */
    boolean take(String queue, String group) {
        String key = ReceiverKeys.ofGroup(queue, group);
        boolean recent = unsaved.remove(key);
        boolean expired = stored.take(key, "", true) || recent;
        if (expired) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "group ''{0}'' of queue ''{1}'' has returned after it was deleted as unused, and lacks the messages since then; declare it to keep it, and leave mpreg.queue.group-time unset",
                    LogText.of(group),
                    LogText.of(queue));
        }
        return expired;
    }

    /** Forgets the groups of deleted queues, and the oldest beyond the limit. */
    void trim(Predicate<String> queueExists) {
        stored.forget(key -> ReceiverKeys.queueOf(key).filter(queueExists).isEmpty());
        stored.trim();
    }
}
