package io.mpreg.engine.cluster.spi;

/**
 * The few bytes that a node tells each caller of its cluster before the two are members. So they
 * also reach a node whose own port is still closed.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface Greetings {
    Greetings NONE =
            new Greetings() {
                @Override
                public byte[] greet(Member caller) {
                    return new byte[0];
                }

                @Override
                public void greeted(Member by, byte[] greeting) {}
            };

    /** Returns the greeting for a caller. An empty one is not passed on. */
    byte[] greet(Member caller);

    void greeted(Member by, byte[] greeting);
}
