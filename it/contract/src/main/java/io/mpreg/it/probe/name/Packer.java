package io.mpreg.it.probe.name;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** A bean that takes batches, refuses negative numbers, and reports the others to a queue. */
@ApplicationScoped
public class Packer {

    public static final String ITEMS = "annotated-items";
    public static final String REPORTS = "annotated-items-packed";

    public record Box(String attachment, List<Integer> items) {}

    @Inject MpregClient mpreg;

    @MpregConsumer(queue = ITEMS, maxRetries = 0)
    @MpregBatch(5)
    public void pack(List<Integer> items) {
        if (items.stream().anyMatch(item -> item < 0)) {
            throw new IllegalArgumentException("no such item");
        }
        mpreg.queues().send(REPORTS, new Box(mpreg.attachment().name(), items));
    }
}
