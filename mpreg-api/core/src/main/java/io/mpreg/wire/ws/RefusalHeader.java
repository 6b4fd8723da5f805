package io.mpreg.wire.ws;

/** The response header in which a node gives the cause of a refused handshake. */
public final class RefusalHeader {
    public static final String NAME = "mpreg-refusal";

    private RefusalHeader() {}
}
