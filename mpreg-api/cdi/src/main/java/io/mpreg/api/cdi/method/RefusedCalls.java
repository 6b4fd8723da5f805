package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.Receiver;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a subscriber or an observer that Fault Tolerance refuses. A topic does not repeat a
 * message, so the listener's thread does, and later messages wait in the subscription's buffer.
 *
 * @param patterns the topics, for the log
 */
record RefusedCalls(Receiver receiver, CallsInFlight running, String patterns) {

    /** Calls a method until no breaker or bulkhead refuses it, or the application stops. */
    @Nullable Object repeat(Callable<?> call) throws Exception {
        while (true) {
            try {
                Object result = call.call();
                receiver.worked();
                return result;
            } catch (Exception e) {
                if (Outage.of(e) != Outage.CALL_REFUSED) {
                    receiver.worked();
                    throw e;
                }
                if (running.awaitStop(
                        receiver.pause("the messages on " + patterns, RootCause.describe(e)))) {
                    throw e;
                }
            }
        }
    }
}
