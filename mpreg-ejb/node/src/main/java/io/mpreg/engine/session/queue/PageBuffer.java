package io.mpreg.engine.session.queue;

import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.form.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** The items of one reply, up to a size in bytes. The first item always fits. Not thread-safe. */
final class PageBuffer<T> {

    /** Allowance for the other fields of a reply. */
    private static final int ENVELOPE = 1 << 10;

    /** Page size limit. It is below the reply limit because several clients may browse at once. */
    private static final int PAGE_BYTES = 4 << 20;

    private final ToLongFunction<T> sizes;
    private final List<T> items = new ArrayList<>();
    private long left;

    PageBuffer(Form<T> form, int bytes) {
        this(inJson(form), bytes);
    }

    private PageBuffer(ToLongFunction<T> sizes, int bytes) {
        this.sizes = sizes;
        this.left = bytes;
    }

    /** Creates a buffer of the size that the node allows a reply. */
    static <T> PageBuffer<T> forReply(Form<T> form, OperationContext context) {
        return forReply(inJson(form), context);
    }

    /** Creates such a buffer for items in another encoding than JSON. */
    static <T> PageBuffer<T> forReply(ToLongFunction<T> sizes, OperationContext context) {
        return new PageBuffer<>(
                sizes, Math.min(PAGE_BYTES, context.host().settings().maxReply()) - ENVELOPE);
    }

    private static <T> ToLongFunction<T> inJson(Form<T> form) {
        return item -> SizeEstimate.of(form.json(item));
    }

    /** Adds an item, or returns false if it belongs on the next page. */
    boolean add(T item) {
        long size = sizes.applyAsLong(item);
        if (size > left && !items.isEmpty()) {
            return false;
        }
        left -= size;
        return items.add(item);
    }

    List<T> items() {
        return items;
    }
}
