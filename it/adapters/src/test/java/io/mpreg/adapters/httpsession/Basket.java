package io.mpreg.adapters.httpsession;

import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.concurrent.locks.LockSupport;

/** An attribute of the application's own class, which it changes in place. */
public final class Basket implements Serializable, HttpSessionBindingListener {
    private static final long serialVersionUID = 1;

    int items;

    /** Whether the server dies when it writes this basket. */
    transient boolean fatal;

    /** Whether the next write takes long enough for a request to overtake it. */
    transient boolean slow;

    @Override
    public void valueUnbound(HttpSessionBindingEvent event) {
        items = 0;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
        if (fatal) {
            Runtime.getRuntime().halt(1);
        }
        if (slow) {
            slow = false;
            LockSupport.parkNanos(300_000_000);
        }
        out.defaultWriteObject();
    }
}
