package io.mpreg.engine.rpc.spi;

import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.spi.WaitingCall;
import java.time.Duration;
import java.util.Optional;

/** The engine's side of an invocation that a session passes on to its client. */
public interface RelayedCall extends WaitingCall {

    /** The detail of a failure which says that the connection has ended without a farewell. */
    String CRASHED = "crashed";

    /**
     * Returns whether the request has headers, which the compact form of an invocation cannot
     * carry.
     */
    boolean hasRequestHeaders();

    /**
     * Returns whether the client is to report its usage; only applications in the server are asked.
     */
    boolean wantsUsage();

    /** Sets the usage that counts instead of that of the relaying thread. */
    void relayed(Optional<CommandOutcome.Usage> usage);

    /**
     * Notes that the function of a step goes on after its cancellation, and returns the action for
     * its end; empty for any other call.
     */
    Optional<Runnable> goesOn();

    /** Takes the value that a step has returned after its cancellation. */
    void returnedLate(Payload value);

    /** Notes that the client may go on with a step, and will not report its end. */
    void assumeRunning(Duration timeout);
}
