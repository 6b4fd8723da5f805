package io.mpreg.bench.database.app.scheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.serializer.Serializer;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import io.mpreg.bench.database.app.Billing;
import io.mpreg.bench.database.app.Books;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Orders through db-scheduler, with MPREG's guarantee: a task commits with its order, and its
 * removal with the invoice. It locks and fetches in one statement, and each commit wakes it.
 */
@ApplicationScoped
public class ScheduledOrders implements Transport {
    private final AtomicLong instances = new AtomicLong();

    @Resource ManagedThreadFactory threads;
    @Inject Books books;

    private Task<ShopOrder> task;
    private Scheduler scheduler;

    @PostConstruct
    void startScheduler() {
        task =
                Tasks.custom("bill", ShopOrder.class)
                        .execute(
                                (instance, context) ->
                                        (done, row) -> books.bill(instance.getData(), row::remove));
        scheduler =
                Scheduler.create(ManagedCommits.of(books.source()), task)
                        .schedulerName(new SchedulerName.Fixed("shop"))
                        .threads(Billing.THREADS)
                        .executorService(Executors.newFixedThreadPool(Billing.THREADS, threads))
                        .pollUsingLockAndFetch(2, 4)
                        .pollingInterval(Duration.ofSeconds(1))
                        .serializer(new Json())
                        .build();
        scheduler.start();
    }

    @Override
    public boolean isReady() {
        return scheduler.getSchedulerState().isStarted();
    }

    @Override
    public long send(Part part, ShopOrder order) {
        String id = Long.toString(instances.incrementAndGet());
        // A batch of one spares the query for an existing task.
        books.place(
                order,
                () -> scheduler.scheduleBatch(List.of(task.instance(id, order)), Instant.now()));
        scheduler.triggerCheckForDueExecutions();
        return order.number();
    }

    private static final class Json implements Serializer {
        private final Jsonb json = JsonbBuilder.create();

        @Override
        public byte[] serialize(Object value) {
            return json.toJson(value).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public <T> T deserialize(Class<T> type, byte[] bytes) {
            return json.fromJson(new String(bytes, StandardCharsets.UTF_8), type);
        }
    }
}
