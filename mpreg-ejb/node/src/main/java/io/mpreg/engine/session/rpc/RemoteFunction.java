package io.mpreg.engine.session.rpc;

import io.mpreg.api.Registration;
import io.mpreg.api.rpc.RpcContext;
import java.util.ArrayDeque;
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

    /** Sends an invocation and returns a stage for the client's result. */
    Object invoke(RpcContext context) {
        RemoteInvocation invocation =
                new RemoteInvocation(
                        providers, providers.session().host().nextInvocation(), context);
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
