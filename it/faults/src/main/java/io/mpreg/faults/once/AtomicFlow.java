package io.mpreg.faults.once;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import io.mpreg.history.CounterAudit;
import io.mpreg.history.History;
import io.mpreg.history.Linearizability;
import io.mpreg.history.Register;
import io.mpreg.history.Register.CompareAndSet;
import io.mpreg.wire.Fields;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Increments and conditional writes from every node, in a cache region that nobody has configured.
 * The entries end with the last node, so the flow rests during a stop of all, and then takes fresh
 * keys.
 */
final class AtomicFlow implements OnceFlow {
    private static final String REGION = "audited";

    private final AuditedNames<CounterAudit> sums = new AuditedNames<>("sum", CounterAudit::new);

    /** Only the young one is used, because each uncertain write slows the search. */
    private final AuditedNames<History<CompareAndSet, Long>> registers =
            new AuditedNames<>("register", History::new);

    private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();
    private final AtomicLong values = new AtomicLong();
    private final List<String> contradictions = new CopyOnWriteArrayList<>();
    private volatile boolean resting;

    @Override
    public String name() {
        return "atomic";
    }

    @Override
    public List<PacedCaller.Step> callersAt(RigNode node) {
        return List.of(this::increment, this::write);
    }

    private boolean increment(PacedCaller caller) {
        NodeProbe probe = caller.probe();
        if (resting) {
            return false;
        }
        var sum = sums.pick(caller.random());
        long began = System.nanoTime();
        var call = sum.audit().adding(1);
        call.returned(ask(probe, sum.name(), "INCREMENT", Map.of(), call).whole("newValue"));
        sums.succeeded(sum, began);
        return true;
    }

    /** Writes a value that no other write has; 0 stands for a missing entry. */
    private boolean write(PacedCaller caller) {
        NodeProbe probe = caller.probe();
        if (resting) {
            return false;
        }
        var register = registers.young();
        long expected = lastSeen.getOrDefault(register.name(), 0L);
        long value = values.incrementAndGet();
        var call = register.audit().invoke(new CompareAndSet(expected, value));
        Fields reply =
                ask(
                        probe,
                        register.name(),
                        "TEST_AND_SET",
                        expected == 0
                                ? Map.of("value", value)
                                : Map.of("expected", expected, "value", value),
                        call);
        long found = reply.has("oldValue") ? reply.whole("oldValue") : 0;
        boolean written = reply.flag("success");
        if (written != (found == expected)) {
            contradictions.add("contradictory: expected " + expected + ", got " + reply.fields());
        }
        call.returned(found);
        lastSeen.put(register.name(), written ? value : found);
        return written;
    }

    private static Fields ask(
            NodeProbe probe,
            String key,
            String operation,
            Map<String, ?> operands,
            History<?, ?>.Call call) {
        Map<String, Object> fields = new HashMap<>(operands);
        fields.putAll(
                Map.of("region", REGION, "key", key, "operation", operation, "return", "BOTH"));
        try {
            return probe.ask("cache.atomic", fields);
        } catch (RequestRefused e) {
            if (e.isWithoutEffect()) {
                call.refused();
            }
            throw e;
        }
    }

    @Override
    public List<String> stalledSince(long nanoTime) {
        return sums.stalledSince(nanoTime);
    }

    @Override
    public void renew() {
        sums.replaceYoung();
        registers.replaceYoung();
    }

    @Override
    public void allStopping() {
        resting = true;
    }

    @Override
    public void allStarted() {
        sums.replaceBoth();
        registers.replaceYoung();
        resting = false;
    }

    @Override
    public Map<String, AuditResult> check() {
        Map<String, AuditResult> results = new LinkedHashMap<>(sums.check(CounterAudit::check));
        results.putAll(registers.check(AtomicFlow::search));
        results.put("a reply", new AuditResult(0, 0, contradictions));
        return results;
    }

    private static AuditResult search(History<CompareAndSet, Long> history) {
        Linearizability.Verdict verdict = Linearizability.check(new Register(), history);
        return new AuditResult(
                verdict.operations() - verdict.indefinite(),
                verdict.indefinite(),
                verdict.linearizable()
                        ? List.of()
                        : List.of("not linearizable: " + verdict.explanation()));
    }
}
