package io.mpreg.engine.queue;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.repair.Redrive;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.time.Deadlines;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One client's operations on messages, each of which runs at the owner of its queue.
 *
 * @param here the client's access to the queues of this node
 */
record OwnerCalls(QueuePlacement placement, Permissions permissions, QueueAdministration here) {

    <A, R> R run(OwnerOperation<A, R> operation, String queue, A argument) {
        placement.awaitCreation(queue);
        return placement.await(begin(operation, queue, argument));
    }

    /*
     * Runs an operation at the queue's owner. For a caller who may not see the queue it runs here
     * and is denied, so that no error reveals the queue's owner.
     */
    <A, R> CompletableFuture<R> begin(OwnerOperation<A, R> operation, String queue, A argument) {
        OwnerRequests.Call<?, R> call = operation.call(here, queue, argument);
        return permissions.seesQueue(queue) ? placement.atOwner(call) : call.here().get();
    }

    int redrive(String queue, RedriveSpec spec) {
        if (placement.isShared(queue)) {
            return run(OwnerOperation.REDRIVE, queue, spec);
        }
        Redrive job = here.redriving(queue, spec, any -> true);
        return placement.await(job.begin(), Deadlines.after(StoreWait.TIMEOUT_MS, job.pacedMs()));
    }

    Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink) {
        return placement.isShared(page.queue())
                ? pages(
                        page,
                        part -> new OwnerOperation.Selection(part, false, List.of()),
                        OwnerOperation.Listing::waiting,
                        sink)
                : here.browse(page, sink);
    }

    Optional<String> deadLetters(QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        return placement.isShared(page.queue())
                ? pages(
                        page,
                        part -> new OwnerOperation.Selection(part, true, List.copyOf(ids)),
                        OwnerOperation.Listing::dead,
                        sink)
                : here.listDeadLetters(page, ids, sink);
    }

    /*
     * Fills the caller's page from the owner's pages. If the caller's page is full in the middle of
     * one, that page is requested again with a lower limit, to get the cursor of that position.
     */
    private <T> Optional<String> pages(
            QueuePage page,
            Function<QueuePage, OwnerOperation.Selection> selection,
            Function<OwnerOperation.Listing, List<T>> items,
            Predicate<T> sink) {
        String queue = page.queue();
        permissions.authorizeRead(Action.BROWSE, queue);
        Function<QueuePage, OwnerOperation.Listing> list =
                part -> run(OwnerOperation.LIST, queue, selection.apply(part));
        Optional<String> cursor = page.after();
        int left = page.limit();
        do {
            OwnerOperation.Listing listing = list.apply(page.part(left, cursor));
            int taken = 0;
            for (T item : items.apply(listing)) {
                if (!sink.test(item)) {
                    return taken == 0 ? cursor : list.apply(page.part(taken, cursor)).cursor();
                }
                taken++;
            }
            left -= taken;
            cursor = listing.cursor();
            // With a selector, stop after one page. The owner limits how many messages one request
            // examines, and looping here would remove that limit.
        } while (cursor.isPresent() && left > 0 && page.selector().isEmpty());
        return cursor;
    }
}
