package io.mpreg.bench.transactions.probe;

import io.mpreg.api.MpregClient;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;

/** The loop with MPREG; the application's configuration decides whether a send joins. */
public class MpregServlet extends CostServlet {

    private static final long serialVersionUID = 1L;
    private static final String QUEUE = "cost";
    private static final int MAX_POLLS = 30_000;

    @Inject transient MpregClient mpreg;

    @Override
    protected void send(byte[] payload) {
        mpreg.queues().send(QUEUE, payload);
    }

    @Override
    protected void awaitArrival(long messages) throws InterruptedException {
        for (int poll = 0; poll < MAX_POLLS && depth() < messages; poll++) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    @Override
    protected long drain(long expected) {
        return mpreg.queues().purge(QUEUE);
    }

    private long depth() {
        return mpreg.queues().info(QUEUE).map(info -> info.stats().depth()).orElse(0L);
    }
}
