package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.cluster.FunctionCatalog;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.ProviderOptions;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.trigger.TopicTriggers;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.text.LogText;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The functions that one client provides.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ClientFunctions {
    private static final System.Logger LOG = System.getLogger(ClientFunctions.class.getName());

    private final RpcHost host;
    private final OpenRequests requests;
    private final Providers providers;
    private final TopicTriggers topics;
    private final ClientContext owner;
    private final @Nullable FunctionCatalog catalog;
    private final Set<Provided> provided = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<?> bound = CompletableFuture.completedFuture(true);

    ClientFunctions(
            RpcHost host,
            OpenRequests requests,
            Providers providers,
            TopicTriggers topics,
            ClientContext owner,
            @Nullable FunctionCatalog catalog) {
        this.catalog = catalog;
        this.topics = topics;
        this.host = host;
        this.requests = requests;
        this.providers = providers;
        this.owner = owner;
    }

    private record Provided(String function, Version version) {}

    private static void authorize(Permissions permissions, FunctionSpec spec) {
        permissions.authorize(Action.REGISTER, spec.name());
        spec.topics().stream().map(TopicPattern::of).forEach(permissions::authorizeSubscription);
        spec.publishTo().ifPresent(topic -> permissions.authorize(Action.PUBLISH, topic));
    }

    private static MpregException withdrawn(FunctionSpec spec, MpregException denial) {
        Map<String, Object> details = new HashMap<>(denial.details());
        details.putAll(Map.of("function", spec.name(), "version", spec.version()));
        return MpregException.of(
                denial.code(),
                "function '" + spec.name() + "' is withdrawn: " + denial.getMessage(),
                details);
    }

    /** Registers a function of this process, whose owner learns of a withdrawal from the log. */
    Registration register(FunctionSpec spec, FunctionHandler handler) {
        Registration registration =
                watch(
                        spec,
                        ProviderOptions.of(spec, owner.codec().edition()),
                        handler,
                        why ->
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "{0}",
                                        LogText.of(why.toString())));
        topics.bind(spec, owner.caller());
        return registration;
    }

    /** Registers a function without blocking. Its queue is there when {@link #bound} completes. */
    Registration register(
            FunctionSpec spec,
            ProviderOptions options,
            FunctionHandler handler,
            Consumer<MpregException> revoked) {
        Registration registration = watch(spec, options, handler, revoked);
        bound = topics.bindAsync(spec, owner.caller());
        return registration;
    }

    CompletableFuture<?> bound() {
        return bound;
    }

    private Registration watch(
            FunctionSpec spec,
            ProviderOptions options,
            FunctionHandler handler,
            Consumer<MpregException> revoked) {
        return WatchedFunction.open(
                owner.permissions(),
                () -> authorize(owner.permissions(), spec),
                () -> provide(spec, options, handler),
                why -> revoked.accept(withdrawn(spec, why)));
    }

    /** Checks a function, and that a client may provide it. */
    static FunctionDescriptor admit(ClientContext owner, FunctionSpec spec) {
        FunctionDescriptor descriptor = FunctionDescriptor.of(spec);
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
        authorize(owner.permissions(), spec);
        CallRights.authorizeProvider(owner.permissions(), spec.name());
        spec.publishTo()
                .ifPresent(topic -> owner.gate().admitPublish(owner.caller(), TopicName.of(topic)));
        return descriptor;
    }

    private Registration provide(
            FunctionSpec spec, ProviderOptions options, FunctionHandler handler) {
        if (requests.isClosed()) {
            throw OpenRequests.stopping();
        }
        FunctionDescriptor descriptor = admit(owner, spec);
        topics.admit(spec, owner.caller());
        Permissions permissions = owner.permissions();
        Provided entry = new Provided(descriptor.name(), descriptor.version());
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
        Provider provider =
                providers.createLocal(
                        descriptor,
                        owner,
                        handler,
                        host,
                        options,
                        topics.diversion(spec, options.longRetries()));
        Registered registered = new Registered(provider, entry);
        try {
            if (catalog == null) {
                providers.add(provider, permissions);
            } else {
                catalog.add(provider, permissions, registered::updateTrigger);
            }
            registered.updateTrigger();
        } catch (RuntimeException e) {
            registered.close();
            throw e;
        }
        if (requests.isClosed()) {
            registered.close();
            throw OpenRequests.stopping();
        }
        return registered;
    }

    private final class Registered implements Registration {

        private final Provider provider;
        private final Provided entry;

        private @Nullable Runnable closeTrigger;
        private final AtomicBoolean closed = new AtomicBoolean();

        Registered(Provider provider, Provided entry) {
            this.provider = provider;
            this.entry = entry;
        }

        /** Keeps the function subscribed to its topics for as long as it takes calls. */
        synchronized void updateTrigger() {
            boolean serves = !closed.get() && providers.suspension(provider).isEmpty();
            if (serves && closeTrigger == null) {
                closeTrigger = topics.open(provider.descriptor(), owner, provider.retries());
            } else if (!serves && closeTrigger != null) {
                closeTrigger.run();
                closeTrigger = null;
            }
        }

        @Override
        public String id() {
            return provider.id();
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                updateTrigger();
                if (catalog == null) {
                    providers.remove(provider);
                } else {
                    catalog.remove(provider);
                }
                provided.remove(entry);
                provider.close();
            }
        }
    }
}
