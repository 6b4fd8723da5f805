package io.mpreg.faults.transactions;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.client.RemoteMpregClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The check that nobody sees the messages of rolled-back orders, with an outbox and without.
 * Committed orders in between prove that the observers work.
 */
public final class RollbackWorkload implements Workload {

    private static final int ROLLBACKS_PER_COMMIT = 100;

    private final Path root;

    public RollbackWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int rollbacks = options.number("transactions", options.quick() ? 200 : 10_000);
        for (boolean outbox : List.of(true, false)) {
            Map<String, String> configuration =
                    outbox ? Map.of() : Map.of("mpreg.client.outbox", "");
            try (Testbed bed =
                    new Testbed(
                            root,
                            options,
                            Product.LIBERTY,
                            configuration,
                            Set.of(Application.MPREG, Application.ORDERS))) {
                bed.install(ServerSetup.Profile.LEAN, List.of());
                bed.start(List.of());
                check(bed, rollbacks, outbox, lines);
            }
        }
    }

    private static void check(Testbed bed, int rollbacks, boolean outbox, Lines lines)
            throws Exception {
        try (RemoteMpregClient client = bed.connect();
                InvoiceAudit audit = new InvoiceAudit(bed.database())) {
            Set<String> published = ConcurrentHashMap.newKeySet();
            client.topics()
                    .subscribe(
                            "order-desk.placed",
                            Map.class,
                            message ->
                                    published.add(
                                            String.valueOf(
                                                    requireNonNull(message.body()).get("id"))));
            Customers customers = new Customers(bed.spec());
            for (int left = rollbacks; left > 0; left -= ROLLBACKS_PER_COMMIT) {
                customers
                        .place(
                                Math.min(left, ROLLBACKS_PER_COMMIT),
                                number -> Customers.ABOVE_LIMIT)
                        .join();
                customers.place(1, number -> Customers.WITHIN_LIMIT).join();
            }
            Polling.until(
                    "the committed publications",
                    () -> published.containsAll(customers.confirmed()));
            if (audit.hasOutbox() != outbox) {
                throw new IllegalStateException("the desk did not run with outbox=" + outbox);
            }

            long committed = customers.confirmed().size();
            Map<String, Long> faults = audit.faults(customers, client.queues());
            faults.put("rollbacks_missing", rollbacks - customers.declined());
            faults.put("rolled_back_publications_seen", published.size() - committed);
            faults.put(
                    "rolled_back_sends_seen",
                    client.queues().info(Customers.QUEUE).orElseThrow().stats().sent() - committed);
            Map<String, Object> settings = bed.settings();
            settings.put("outbox", outbox);
            settings.put("rolledBack", customers.declined());
            settings.put("committed", committed);
            InvoiceAudit.report(faults, settings, lines);
        }
    }
}
