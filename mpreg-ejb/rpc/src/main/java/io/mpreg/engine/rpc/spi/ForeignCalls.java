package io.mpreg.engine.rpc.spi;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.Reach;
import java.util.List;
import java.util.function.Predicate;

/**
 * RPC as federation uses it. Calls, progress and results are bytes that only RPC reads.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface ForeignCalls {

    /** A function at one version. */
    record Signature(String name, String details) {}

    /** An attempt that leaves the cluster. */
    record Departure(String correlationId, Priority priority, Payload call) {}

    /** The receiver of the outcome of an attempt. */
    interface Outcome {
        void progressed(byte[] progress);

        void ended(byte[] result);
    }

    /** The receiver of the outcome of an attempt that may be lost on its way. */
    interface Awaited extends Outcome {
        /**
         * Ends the attempt without a result; {@code started} says whether the function may have
         * run.
         */
        void failed(MpregException error, boolean started);
    }

    /** The way to one function of another cluster. */
    @FunctionalInterface
    interface Carrier {
        /** Sends an attempt, and returns the action that cancels it. */
        Runnable carry(Departure attempt, Awaited outcome);
    }

    /** Returns this cluster's functions with the selected names, sorted. */
    List<Signature> signatures(Predicate<String> names);

    /**
     * Registers a function of another cluster under a local name, and returns the action that
     * removes it.
     */
    Runnable provide(String name, Signature function, Reach reach, Carrier carrier);

    /**
     * Runs an attempt of another cluster on a provider of this one, and returns the action that
     * cancels it.
     *
     * @throws MpregException if it is refused
     */
    Runnable serve(ClientContext caller, String function, Payload call, Outcome outcome);
}
