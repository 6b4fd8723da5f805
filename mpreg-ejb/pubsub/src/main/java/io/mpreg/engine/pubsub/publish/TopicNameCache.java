package io.mpreg.engine.pubsub.publish;

import io.mpreg.engine.topic.TopicName;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches recently used topic names, so that they are not validated for each publication.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Topics that share a slot evict each
 * other.
 */
public final class TopicNameCache {

    private static final int SLOTS = 1 << 12;

    /** Long names are not worth the memory. */
    private static final int MAX_LENGTH = 256;

    private final AtomicReferenceArray<@Nullable TopicName> names =
            new AtomicReferenceArray<>(SLOTS);

    /** Returns the validated name. */
    public TopicName of(String text) {
        int hash = text.hashCode();
        int slot = (hash ^ hash >>> 16) & SLOTS - 1;
        TopicName known = names.getPlain(slot);
        if (known != null && known.value().equals(text)) {
            return known;
        }
        TopicName checked = TopicName.of(text);
        if (text.length() <= MAX_LENGTH) {
            names.setRelease(slot, checked);
        }
        return checked;
    }
}
