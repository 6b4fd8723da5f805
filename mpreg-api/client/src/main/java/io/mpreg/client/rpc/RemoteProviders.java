package io.mpreg.client.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.InvokeCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The functions that this client provides, and their running invocations.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RemoteProviders {

    private static final System.Logger LOG = System.getLogger(RemoteProviders.class.getName());

    /** Up to this many running invocations, each reply is written at once without batching. */
    private static final int FEW = 4;

    private final Connection connection;
    private final ValueCodec codec;
    private final Map<String, RemoteProvider> live = new ConcurrentHashMap<>();
    private final Map<String, RemoteInvocation> running = new ConcurrentHashMap<>();

    /**
     * Creates an empty registry.
     *
     * @param codec the codec for invocations that have no provider
     */
    public RemoteProviders(Connection connection, ValueCodec codec) {
        this.connection = connection;
        this.codec = codec;
    }

    Registration register(FunctionSpec spec, FunctionHandler handler, ValueCodec codec) {
        RemoteProvider provider = new RemoteProvider(spec, handler, codec, connection, this);
        ClientFailures.await(provider.restore(false));
        connection.registrations().add(provider);
        return provider;
    }

    void registered(String id, RemoteProvider provider) {
        live.values().removeIf(known -> known == provider);
        live.put(id, provider);
    }

    void remove(RemoteProvider provider) {
        live.values().removeIf(known -> known == provider);
    }

    /** Handles a JSON invocation. */
    public void invoke(Fields push) {
        RemoteProvider provider =
                find(push.text("provider", ""), push.text("function"), push.text("version", ""));
        invoke(provider, RemoteInvocation.of(push, codec(provider), connection));
    }

    /** Handles a binary invocation. */
    public void invoke(InvokeCodec.Invoked invoked) {
        RemoteProvider provider = find(invoked.provider(), invoked.function(), invoked.version());
        invoke(provider, RemoteInvocation.of(invoked, codec(provider), connection));
    }

    private ValueCodec codec(@Nullable RemoteProvider provider) {
        return provider == null ? codec : provider.codec();
    }

    private static void invoke(@Nullable RemoteProvider provider, RemoteInvocation invocation) {
        if (provider == null) {
            invocation.refuse(ErrorCode.PROVIDER_UNREACHABLE, "the function is no longer provided");
        } else {
            provider.invoke(invocation);
        }
    }

    private @Nullable RemoteProvider find(String id, String function, String version) {
        RemoteProvider named = live.get(id);
        if (named != null) {
            return named;
        }
        RemoteProvider found = null;
        for (RemoteProvider provider : live.values()) {
            if (provider.provides(function) && (found == null || provider.isAt(version))) {
                found = provider;
            }
        }
        return found;
    }

    /** Returns whether too few invocations are running for their replies to be batched. */
    boolean isQuiet() {
        return running.size() <= FEW;
    }

    public void cancelled(Fields push) {
        RemoteInvocation invocation = running.get(push.text("invocation"));
        if (invocation != null) {
            try {
                connection.threads().callbacks().execute(invocation::cancel);
            } catch (RejectedExecutionException busy) {
                invocation.cancel();
            }
        }
    }

    void started(RemoteInvocation invocation) {
        running.put(invocation.id(), invocation);
    }

    void ended(RemoteInvocation invocation) {
        running.remove(invocation.id(), invocation);
    }

    /** Cancels the invocations that arrived on an earlier link. */
    public void abandon() {
        for (RemoteInvocation invocation : List.copyOf(running.values())) {
            if (invocation.isStale() && running.remove(invocation.id(), invocation)) {
                LOG.log(System.Logger.Level.DEBUG, "abandoning invocation {0}", invocation.id());
                invocation.cancel();
            }
        }
    }
}
