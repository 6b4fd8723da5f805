package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.trigger.TopicTriggers;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.Version;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The functions that one client provides.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClientFunctions {

    private final RpcHost host;
    private final OpenRequests requests;
    private final Providers providers;
    private final TopicTriggers topics;
    private final ClientContext owner;
    private final Set<Provided> provided = ConcurrentHashMap.newKeySet();

    ClientFunctions(
            RpcHost host,
            OpenRequests requests,
            Providers providers,
            TopicTriggers topics,
            ClientContext owner) {
        this.topics = topics;
        this.host = host;
        this.requests = requests;
        this.providers = providers;
        this.owner = owner;
    }

    private record Provided(String function, Version version) {}

    Registration register(FunctionSpec spec, FunctionHandler handler) {
        if (requests.isClosed()) {
            throw OpenRequests.stopping();
        }
        FunctionOffer offer = FunctionOffer.of(spec);
        if (TopicName.of(spec.name()).isControl()
                && owner.caller().origin() != Caller.Origin.NODE) {
            throw owner.gate()
                    .reserved(
                            owner.caller(),
                            Action.REGISTER,
                            spec.name(),
                            "function '"
                                    + spec.name()
                                    + "': only the node provides functions below 'mpreg.'",
                            "function");
        }
        Permissions permissions = owner.permissions();
        permissions.authorize(Action.REGISTER, spec.name());
        spec.topics().stream().map(TopicPattern::of).forEach(permissions::authorizeSubscription);
        spec.publishTo().ifPresent(topic -> permissions.authorize(Action.PUBLISH, topic));
        Provided entry = new Provided(offer.name(), offer.version());
        if (!provided.add(entry)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "this client provides version "
                            + spec.version()
                            + " of '"
                            + spec.name()
                            + "' already",
                    Map.of("function", spec.name(), "version", spec.version()));
        }
        Provider provider = providers.createLocal(offer, owner, handler, host);
        try {
            providers.add(provider, permissions);
        } catch (MpregException e) {
            provided.remove(entry);
            throw e;
        }
        Runnable calls;
        try {
            calls = topics.open(offer, owner);
        } catch (RuntimeException e) {
            providers.remove(provider);
            provided.remove(entry);
            throw e;
        }
        Registration registered = new Registered(provider, entry, calls);
        if (requests.isClosed()) {
            registered.close();
            throw OpenRequests.stopping();
        }
        return registered;
    }

    private final class Registered implements Registration {

        private final Provider provider;
        private final Provided entry;
        private final Runnable calls;
        private final AtomicBoolean closed = new AtomicBoolean();

        Registered(Provider provider, Provided entry, Runnable calls) {
            this.calls = calls;
            this.provider = provider;
            this.entry = entry;
        }

        @Override
        public String id() {
            return provider.id();
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                calls.run();
                providers.remove(provider);
                provided.remove(entry);
                provider.close();
            }
        }
    }
}
