package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Clock;
import java.util.function.BiFunction;

/** The collaborators that all requests share. */
record RequestServices(
        RpcHost host,
        ProviderSelector selector,
        FunctionMeters meters,
        EventWaitRegistry waits,
        RecentProgress recent,
        ResultCache resultCache,
        CallTimeouts timeouts,
        CommandDetails details,
        CallerTopics callerTopics,
        BiFunction<RpcRequest, ClientContext, RequestIdentity> identities) {

    Clock clock() {
        return host.platform().clock();
    }

    RpcSettings settings() {
        return host.settings();
    }
}
