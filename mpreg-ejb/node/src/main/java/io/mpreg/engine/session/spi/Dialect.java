package io.mpreg.engine.session.spi;

import io.mpreg.engine.transport.Framing;

/** The encodings of the client protocol. */
public enum Dialect {
    /** JSON in text frames. */
    JSON("mpreg.v1.json"),
    /** The same operations, with compact forms for the most frequent ones. */
    BINARY("mpreg.v1.bin");

    private final String subprotocol;

    Dialect(String subprotocol) {
        this.subprotocol = subprotocol;
    }

    /** Returns the dialect of a subprotocol, or JSON if the name is unknown. */
    public static Dialect of(String subprotocol) {
        return subprotocol.equals(BINARY.subprotocol) ? BINARY : JSON;
    }

    public Framing framing() {
        return this == BINARY ? Framing.binary() : Framing.json();
    }
}
