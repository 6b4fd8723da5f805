package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.transaction.TransactionEnd.Outcome;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/**
 * The reporting of outcomes after a failover. Only the node that prepared a transaction can end it,
 * and the client may never return to that node, so each of the client's URLs gets the outcome over
 * a temporary connection.
 *
 * <p><b>Threads.</b> Any thread may add; one thread at a time runs a round.
 */
final class OutcomeSearch {
    private static final System.Logger LOG = System.getLogger(OutcomeSearch.class.getName());
    private static final Duration CONNECT_TIME = Duration.ofSeconds(5);
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private final Supplier<Application> application;
    private final BlockingQueue<Entry> open = new LinkedBlockingQueue<>(OutcomeReports.MAX_WAITING);

    OutcomeSearch(Supplier<Application> application) {
        this.application = application;
    }

    /** An outcome, and the URLs that have not answered it. */
    private static final class Entry {
        final OutcomeReports.Report report;
        final Set<URI> unanswered;
        final long deadline;
        boolean found;

        Entry(OutcomeReports.Report report, List<URI> urls, long deadline) {
            this.report = report;
            this.unanswered = new HashSet<>(urls);
            this.deadline = deadline;
        }
    }

    /** Adds an outcome; returns false if there is no other node to ask, or no room. */
    boolean add(OutcomeReports.Report report) {
        return urls().size() > 1
                && open.offer(new Entry(report, urls(), now() + MAX_AGE.toMillis()));
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Asks each URL about the outcomes that it has not answered. */
    void round() {
        urls().forEach(this::ask);
        open.removeIf(this::finish);
    }

    private void ask(URI url) {
        List<Entry> due = open.stream().filter(entry -> entry.unanswered.contains(url)).toList();
        if (due.isEmpty()) {
            return;
        }
        try (RemoteMpregClient client = application.get().connectTo(url, CONNECT_TIME)) {
            due.forEach(entry -> send(entry, url, client.transactions()));
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} will be asked again: {1}", url, e.toString());
        }
    }

    private static void send(Entry entry, URI url, TransactionClient client) {
        try {
            entry.found |= entry.report.sendTo(client);
        } catch (MpregException e) {
            if (!OutcomeReports.isRefusal(e)) {
                throw e;
            }
            entry.report.giveUp(url + " refuses it: " + e);
        }
        entry.unanswered.remove(url);
    }

    /** Returns whether the search for an entry is over, and logs one that has failed. */
    private boolean finish(Entry entry) {
        boolean answered = entry.unanswered.isEmpty();
        if (!answered && now() < entry.deadline) {
            return false;
        }
        if (!entry.found && entry.report.outcome() == Outcome.COMMITTED) {
            entry.report.giveUp(
                    answered
                            ? "no node holds it"
                            : entry.unanswered + " did not answer within " + MAX_AGE);
        }
        return true;
    }

    private List<URI> urls() {
        return application.get().settings().remote().map(RemoteOptions::urls).orElse(List.of());
    }

    private long now() {
        return application.get().threads().millis();
    }
}
