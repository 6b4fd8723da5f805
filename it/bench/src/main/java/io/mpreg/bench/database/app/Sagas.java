package io.mpreg.bench.database.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Step;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sagas on MPREG. A caller waits until the end of its saga is announced. */
@ApplicationScoped
public class Sagas implements Transport {
    static final String ENDS = "sagas.ended";

    private final Map<String, CompletableFuture<Boolean>> ends = new ConcurrentHashMap<>();

    @Inject MpregClient mpreg;
    @Inject @MpregService Steps steps;

    @Override
    public boolean isReady() {
        return mpreg.queues().info(ENDS).isPresent();
    }

    @Override
    public long send(Part part, ShopOrder order) throws Exception {
        run(
                "shipping",
                flow -> {
                    Step<ShopOrder> reserved = flow.call(steps::reserve, order).undo(steps::cancel);
                    Step<ShopOrder> charged =
                            flow.call(steps::charge, reserved).undo(steps::cancel);
                    flow.run(steps::ship, charged);
                });
        return order.number();
    }

    /** Starts a workflow, and waits for its end. */
    public void run(String kind, Consumer<Flow> definition) throws Exception {
        String id = UUID.randomUUID().toString();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        ends.put(id, end);
        Flow flow = mpreg.workflows().define(kind, id);
        definition.accept(flow);
        flow.onEnd(EndTarget.queue(ENDS)).start();
        end.get(1, TimeUnit.MINUTES);
    }

    public void ended(String id) {
        Optional.ofNullable(ends.remove(id)).ifPresent(end -> end.complete(true));
    }
}
