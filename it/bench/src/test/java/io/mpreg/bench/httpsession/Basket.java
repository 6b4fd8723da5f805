package io.mpreg.bench.httpsession;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;

/** An attribute of the application's own class, which it changes in place. */
public final class Basket implements Serializable {
    private static final long serialVersionUID = 1;

    int items;

    /** Whether the server dies when it writes this basket. */
    transient boolean fatal;

    private void writeObject(ObjectOutputStream out) throws IOException {
        if (fatal) {
            Runtime.getRuntime().halt(1);
        }
        out.defaultWriteObject();
    }
}
