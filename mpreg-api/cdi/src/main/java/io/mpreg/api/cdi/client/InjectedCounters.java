package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.counter.CounterInfo;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The counters of the current node. */
record InjectedCounters(NodeTracker node) implements CounterClient {

    private CounterClient counters() {
        return node.client().counters();
    }

    @Override
    public long add(String counter, long by) {
        return counters().add(counter, by);
    }

    @Override
    public CompletionStage<Long> addAsync(String counter, long by) {
        return counters().addAsync(counter, by);
    }

    @Override
    public long get(String counter) {
        return counters().get(counter);
    }

    @Override
    public List<CounterInfo> list() {
        return counters().list();
    }

    @Override
    public boolean remove(String counter) {
        return counters().remove(counter);
    }
}
