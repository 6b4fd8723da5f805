package io.mpreg.client.lock;

import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.Request;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.lock.CounterForms;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The counters of a cluster over a connection. */
public record RemoteCounters(Connection connection) implements CounterClient {

    @Override
    public long add(String counter, long by) {
        return connection.call(CounterForms.ADD, new CounterForms.Addition(counter, by));
    }

    @Override
    public CompletionStage<Long> addAsync(String counter, long by) {
        return connection.ask(
                Request.of(CounterForms.ADD, new CounterForms.Addition(counter, by)),
                CounterForms.ADD.reply()::read);
    }

    @Override
    public long get(String counter) {
        return connection.call(CounterForms.GET, counter);
    }

    @Override
    public List<CounterInfo> list() {
        return connection.call(CounterForms.LIST, Nothing.VALUE);
    }

    @Override
    public boolean remove(String counter) {
        return connection.call(CounterForms.REMOVE, counter);
    }
}
