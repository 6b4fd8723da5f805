package io.mpreg.api.cdi.method;

import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.WaitingCall;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A wait before the body of a function, which costs none of its time. Confined to one thread. */
final class FreeWait {
    private final RpcContext call;
    private final Duration renewBelow;
    private boolean waited;

    private FreeWait(RpcContext call) {
        this.call = call;
        this.renewBelow = Duration.ofMillis(call.timeLeft().toMillis() * 2 / 3);
    }

    /**
     * Returns the result of a wait.
     *
     * @param wait asks its argument again and again whether to give up, but only if it has to wait
     */
    static <T> T of(RpcContext call, BooleanSupplier givesUp, Function<BooleanSupplier, T> wait) {
        FreeWait free = new FreeWait(call);
        T result =
                wait.apply(
                        () -> {
                            free.goesOn();
                            return givesUp.getAsBoolean();
                        });
        if (free.waited) {
            free.renew();
        }
        return result;
    }

    private void goesOn() {
        waited = true;
        if (call.timeLeft().compareTo(renewBelow) < 0) {
            renew();
        }
    }

    private void renew() {
        if (call instanceof WaitingCall waiting) {
            waiting.renew();
        }
    }
}
