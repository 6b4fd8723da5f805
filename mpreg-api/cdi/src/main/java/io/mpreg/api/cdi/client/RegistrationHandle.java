package io.mpreg.api.cdi.client;

import io.mpreg.api.Registration;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;

/** The application's handle of a registration that survives the replacement of its node. */
public class RegistrationHandle<R extends Registration> implements Registration {

    private final NodeTracker node;
    private final TrackedRegistration<R> tracked;

    public RegistrationHandle(NodeTracker node, TrackedRegistration<R> tracked) {
        this.node = node;
        this.tracked = tracked;
    }

    final R current() {
        return tracked.current();
    }

    final TrackedRegistration<R> tracked() {
        return tracked;
    }

    final void forget() {
        node.forget(tracked);
    }

    @Override
    public String id() {
        return tracked.id();
    }

    @Override
    public void close() {
        forget();
        tracked.end(
                registration -> {
                    registration.close();
                    return true;
                });
    }
}
