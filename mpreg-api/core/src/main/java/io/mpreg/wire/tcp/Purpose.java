package io.mpreg.wire.tcp;

import java.util.Locale;

/** The kind of peer on a TCP connection, which decides the protocol of its frames. */
public enum Purpose {
    /** An application. */
    CLIENT,
    /** Another node of the cluster. */
    MEMBER,
    /** The gateway of another cluster. */
    GATEWAY;

    /** Returns the name in a {@link Preface}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
