package io.mpreg.sample.desk;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Set;

/**
 * The stream that keeps the earthquakes. The desks of a cluster share it, and each reads all of it
 * as a group of its own.
 */
@ApplicationScoped
public class Archive {

    private static final String STREAM = "quakes";
    private static final long RETAINED_BYTES = 64 << 20;
    private static final int PAGE = 500;

    @Inject MpregClient mpreg;

    /** Creates the stream and binds it to the earthquakes' topics, unless a desk has done so. */
    void create() {
        mpreg.queues().create(QueueSpec.builder(STREAM).retainBytes(RETAINED_BYTES).build());
        mpreg.queues().bind(QueueBinding.of(STREAM, "quake.#"));
    }

    /** Returns the options of a consumer that gets every earthquake, from the first one on. */
    ConsumerSpec fromTheStart() {
        // A group outlives its desk's run, but the figures do not.
        rewind();
        return ConsumerSpec.of(STREAM).group(group());
    }

    /** Moves this desk's group to the first earthquake, or creates it there. */
    void rewind() {
        mpreg.queues().seek(STREAM, group(), StreamPosition.FIRST);
    }

    /** Returns the message ids of the earthquakes that the stream has. */
    Set<Ulid> messageIds() {
        Set<Ulid> ids = new HashSet<>();
        long from;
        long next = 0;
        do {
            from = next;
            StreamPage page = mpreg.queues().read(STREAM, StreamPosition.offset(from), PAGE);
            page.messages().forEach(message -> ids.add(message.messageId()));
            next = page.next();
        } while (next > from);
        return ids;
    }

    private String group() {
        return "desk-" + mpreg.node().node();
    }
}
