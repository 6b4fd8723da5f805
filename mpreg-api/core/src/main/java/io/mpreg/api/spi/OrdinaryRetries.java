package io.mpreg.api.spi;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;

/**
 * A listener whose consumer has no long retries in any edition. An annotation's {@code maxRetries}
 * thus holds also at a queue that has the same number by default, and which the application may
 * have no right to change.
 *
 * @param <T> the type of the body
 * @param listener gets the deliveries
 * @since 0.5
 */
public record OrdinaryRetries<T>(DeliveryListener<T> listener) implements DeliveryListener<T> {

    /** Returns whether the consumer with a listener asks for long retries. */
    public static boolean areLengthened(Edition edition, DeliveryListener<?> listener) {
        return edition.has(EditionOption.LONG_RETRIES) && !(listener instanceof OrdinaryRetries);
    }

    @Override
    public void onDelivery(Delivery<T> delivery) throws Exception {
        listener.onDelivery(delivery);
    }
}
