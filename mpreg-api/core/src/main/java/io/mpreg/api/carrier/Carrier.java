package io.mpreg.api.carrier;

import io.mpreg.api.Headers;
import java.util.Optional;
import java.util.Set;

/**
 * The link between one value of an application's context, such as its tenant, and MPREG's messages.
 * A bean with {@link MpregCarrier} implements it; senders and receivers need no change.
 *
 * <pre>{@code
 * @ApplicationScoped
 * @MpregCarrier(value = "tenant", required = true)
 * public class TenantCarrier implements Carrier {
 *     @Inject Tenant tenant; // request-scoped
 *
 *     public Optional<String> capture() { return tenant.id(); }
 *     public void restore(Optional<String> id) { tenant.set(id); }
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Many threads call it at once, each about its own context.
 *
 * @since 0.6
 */
public interface Carrier {

    /**
     * Returns the value of the calling thread, which is about to send, publish, call or start a
     * workflow. A blank value counts as none, and so does an inactive scope. Any other exception
     * fails the operation.
     *
     * @return at most 256 characters on one line
     */
    Optional<String> capture();

    /**
     * Makes a value that of the calling thread. It is called in a receiver's request scope before
     * the transaction begins, and with nothing after the transaction has ended. An exception before
     * the call fails the try, like one of the receiver.
     */
    void restore(Optional<String> value);

    /**
     * Returns the value for work that lacks a required one, such as a message or workflow from
     * before the carrier. By default there is none, and the work is refused.
     *
     * @param headers those of the message, or of the call or workflow
     */
    default Optional<String> ifMissing(Headers headers) {
        return Optional.empty();
    }

    /**
     * Returns whether a sender may use a value. If not, the receiver does not run, as without a
     * required value. By default, whoever may send can choose any value.
     *
     * @param user the authenticated sender; empty for an anonymous one, and for an application that
     *     acts as no user
     */
    default boolean accepts(String value, Optional<String> user, Set<String> roles) {
        return true;
    }
}
