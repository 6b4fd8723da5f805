package io.mpreg.api.cdi.startup;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.wire.rpc.CallRefusal;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The wait of a function's call for startup code. It ends before the caller's timeout, which would
 * leave the call in doubt.
 */
public final class HeldCall {

    /** The wait of a call that can go elsewhere. It is long enough to see a standstill. */
    private static final Duration BRIEF = Duration.ofSeconds(2);

    private HeldCall() {}

    /** Waits until a call may run, or throws a {@link CallRefusal}. */
    public static void await(StartupHold hold, RpcContext call, Supplier<RpcClient> rpc) {
        Duration whole = call.timeLeft();
        Duration half = whole.dividedBy(2);
        if (hold.await(() -> hasLeft(call, half) && hasLeft(call, whole.minus(BRIEF)))) {
            if (call instanceof WaitingCall queued) {
                queued.renew();
            }
            return;
        }
        if (canGoElsewhere(call, rpc) || !hold.await(() -> hasLeft(call, half))) {
            throw CallRefusal.of(
                    "'"
                            + call.function()
                            + "' has not run, because its application is still starting; call again later");
        }
    }

    private static boolean hasLeft(RpcContext call, Duration time) {
        return !call.isCancelled() && call.timeLeft().compareTo(time) > 0;
    }

    private static boolean canGoElsewhere(RpcContext call, Supplier<RpcClient> rpc) {
        try {
            return TriggeredCalls.message(call.requestId(), call.function()).isPresent()
                    || rpc.get().functions(call.function()).stream()
                                    .mapToInt(function -> function.nodes().size())
                                    .sum()
                            > 1;
        } catch (MpregException unknown) {
            return false;
        }
    }
}
