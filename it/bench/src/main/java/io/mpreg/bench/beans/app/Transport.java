package io.mpreg.bench.beans.app;

/** One product, as the application uses it. All methods block, as most application code does. */
public interface Transport {

    /** Starts the product on this node, which is the sender's or the receiver's. */
    default void start(boolean receiver) throws Exception {}

    /** Returns whether this node knows the other one and its receivers. */
    boolean isReady() throws Exception;

    /**
     * Sends an order by a part that the product has, and returns the number that it has got back.
     */
    long send(Part part, ShopOrder order) throws Exception;
}
