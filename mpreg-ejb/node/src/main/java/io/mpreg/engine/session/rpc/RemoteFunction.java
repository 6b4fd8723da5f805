package io.mpreg.engine.session.rpc;

import io.mpreg.api.Registration;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A function that a client provides. The engine bounds its invocations in flight.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RemoteFunction {

    private final ProviderOperations providers;

    // Guarded by this.
    private @Nullable Registration registration;
    private @Nullable ArrayDeque<RemoteInvocation> held = new ArrayDeque<>(2);

    RemoteFunction(ProviderOperations providers) {
        this.providers = providers;
    }

    synchronized void registered(Registration made) {
        registration = made;
    }

    /** Starts sending invocations. Called once the reply to {@code rpc.register} is queued. */
    synchronized void open() {
        RemoteInvocation invocation;
        while (held != null && (invocation = held.pollFirst()) != null) {
            send(invocation);
        }
        held = null;
    }

    /** Returns its handler, which passes the terms of steps on if the client has asked for them. */
    FunctionHandler handler(boolean takesSteps) {
        FunctionHandler calls = context -> invoke(context, Optional.empty());
        return takesSteps
                ? StepHandler.of(calls, terms -> context -> invoke(context, Optional.of(terms)))
                : calls;
    }

    /** Sends an invocation and returns a stage for the client's result. */
    private Object invoke(RpcContext context, Optional<StepTry> terms) {
        RemoteInvocation invocation =
                new RemoteInvocation(
                        providers, providers.session().host().nextInvocation(), context, terms);
        providers.started(invocation);
        context.onCancel(invocation::cancelled);
        synchronized (this) {
            if (held != null) {
                held.add(invocation);
                return invocation.result();
            }
        }
        send(invocation);
        return invocation.result();
    }

    private void send(RemoteInvocation invocation) {
        Registration known = registration;
        invocation.sending(known == null ? "" : known.id());
        providers.session().send(invocation, false);
    }

    void close() {
        Registration known;
        synchronized (this) {
            known = registration;
        }
        if (known != null) {
            known.close();
        }
    }
}
