package io.mpreg.api.queue;

/**
 * The receiver of a consumer's deliveries.
 *
 * <p><b>Threads.</b> A consumer calls its listener with one delivery at a time.
 *
 * @param <T> the type that payloads are converted to
 * @since 0.1
 */
@FunctionalInterface
public interface DeliveryListener<T> {

    /**
     * Handles one delivery, which any thread may settle now or later. An exception rejects the
     * delivery unless it is already settled.
     */
    void onDelivery(Delivery<T> delivery) throws Exception;
}
