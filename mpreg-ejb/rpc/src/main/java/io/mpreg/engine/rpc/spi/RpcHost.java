package io.mpreg.engine.rpc.spi;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;

/**
 * The node's services that RPC uses.
 *
 * @param memory the node's heap budget
 * @param requestMemory the account of open requests
 * @param idempotencyMemory the account of values stored under idempotency keys
 */
public record RpcHost(
        RpcSettings settings,
        NodeInfo node,
        Platform platform,
        UlidSource ulids,
        Router router,
        Monitor monitor,
        MemoryBudget memory,
        MemoryAccount requestMemory,
        MemoryAccount idempotencyMemory) {

    /** Returns a source of the events of RPC. */
    public EventSource events() {
        return new EventSource(MpregSystem.RPC, node, router, ulids, platform.clock());
    }
}
