package io.mpreg.engine.pubsub.spi;

/** A topic client of this node, whose publications keep their order even while some must wait. */
public interface OrderedPublisher {
    /**
     * Returns whether a plain publication would wait behind earlier ones, and so must not be part
     * of a burst.
     */
    boolean holdsBack();
}
