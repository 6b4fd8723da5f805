package io.mpreg.faults.once;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import io.mpreg.history.CounterAudit;
import java.util.List;
import java.util.Map;

/** Additions to counters and reads of them, from every node. */
final class CounterFlow implements OnceFlow {
    private final AuditedNames<CounterAudit> counters =
            new AuditedNames<>("counter", CounterAudit::new);

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public List<PacedCaller.Step> callersAt(RigNode node) {
        return List.of(this::call);
    }

    private boolean call(PacedCaller caller) {
        NodeProbe probe = caller.probe();
        var counter = counters.pick(caller.random());
        boolean adding = caller.random().nextInt(4) > 0;
        long began = System.nanoTime();
        var call = adding ? counter.audit().adding(1) : counter.audit().reading();
        try {
            call.returned(
                    probe.ask(
                                    adding ? "counter.add" : "counter.get",
                                    Map.of("counter", counter.name()))
                            .whole("value"));
            if (adding) {
                counters.succeeded(counter, began);
            }
            return adding;
        } catch (RequestRefused e) {
            if (e.isWithoutEffect()) {
                call.refused();
            }
            throw e;
        }
    }

    @Override
    public List<String> stalledSince(long nanoTime) {
        return counters.stalledSince(nanoTime);
    }

    @Override
    public void renew() {
        counters.replaceYoung();
    }

    @Override
    public Map<String, AuditResult> check() {
        return counters.check(CounterAudit::check);
    }
}
