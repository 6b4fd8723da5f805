package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.form.Form;
import java.util.ArrayList;
import java.util.List;

/** The items of one reply, up to a size in bytes. The first item always fits. Not thread-safe. */
final class PageBuffer<T> {

    private final Form<T> form;
    private final List<T> items = new ArrayList<>();
    private long left;

    PageBuffer(Form<T> form, int bytes) {
        this.form = form;
        this.left = bytes;
    }

    /** Adds an item, or returns false if it belongs on the next page. */
    boolean add(T item) {
        long size = SizeEstimate.of(form.json(item));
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
