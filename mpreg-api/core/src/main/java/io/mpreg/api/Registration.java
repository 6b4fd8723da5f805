package io.mpreg.api;

/**
 * The handle of a function, subscription or consumer that is registered with a node.
 *
 * <p><b>Threads.</b> Thread-safe; closing twice is harmless.
 *
 * @since 0.1
 */
public interface Registration extends AutoCloseable {

    /** Returns the id under which it is registered. */
    String id();

    /** Ends the registration. It receives nothing more once this method has returned. */
    @Override
    void close();
}
