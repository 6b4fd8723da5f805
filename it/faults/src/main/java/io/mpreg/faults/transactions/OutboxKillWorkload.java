package io.mpreg.faults.transactions;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.client.RemoteMpregClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The check that kills the order desk's server at random moments under load. In the end each
 * committed order must have exactly one invoice, and each invoice its order.
 */
public final class OutboxKillWorkload implements Workload {

    private static final int DECLINE_EVERY = 5;
    private static final int ORDERS_BEFORE_KILL = 8;
    private static final int LOAD_MS = 1_500;

    private final Path root;

    public OutboxKillWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int rounds = options.number("rounds", options.quick() ? 1 : 100);
        int seed = options.number("seed", 1);
        Random random = new Random(seed);
        try (Testbed bed =
                        new Testbed(
                                root,
                                options,
                                Product.LIBERTY,
                                Map.of(),
                                Set.of(Application.MPREG, Application.ORDERS));
                InvoiceAudit audit = new InvoiceAudit(bed.database())) {
            bed.install(ServerSetup.Profile.LEAN, List.of());
            Customers customers = new Customers(bed.spec());
            List<String> jvmOptions =
                    options.quick() ? List.of() : archiveClasses(bed, customers, audit);

            int killsWithWorkLeft = 0;
            for (int round = 1; round <= rounds; round++) {
                bed.start(jvmOptions);
                killUnderLoad(bed, customers, audit, random.nextInt(LOAD_MS));
                long waiting = audit.ordersWithoutInvoice();
                long outbox = audit.outboxRows();
                killsWithWorkLeft += waiting + outbox > 0 ? 1 : 0;
                lines.progress(
                        "kill %d of %d: %d orders, %d not yet invoiced, %d rows in the outbox"
                                .formatted(round, rounds, audit.rows("orders"), waiting, outbox));
            }

            // No more orders: the relay has to find the remaining rows by itself.
            bed.start(jvmOptions);
            try (RemoteMpregClient client = bed.connect()) {
                Map<String, Long> faults = audit.faults(customers, client.queues());
                Map<String, Object> settings = bed.settings();
                settings.put("seed", seed);
                settings.put("kills", rounds);
                settings.put("killsWithWorkLeft", killsWithWorkLeft);
                settings.put("orders", audit.rows("orders"));
                settings.put("invoices", audit.rows("invoices"));
                settings.put("rolledBack", customers.declined());
                InvoiceAudit.report(faults, settings, lines);
            }
        }
    }

    /** Kills the server some time after producers and consumers are both at work. */
    private static void killUnderLoad(
            Testbed bed, Customers customers, InvoiceAudit audit, int delayMs) throws Exception {
        int orders = customers.confirmed().size();
        long invoices = audit.rows("invoices");
        CompletableFuture<Void> load = customers.place(Long.MAX_VALUE, OutboxKillWorkload::cents);
        Polling.until(
                "new orders", () -> customers.confirmed().size() >= orders + ORDERS_BEFORE_KILL);
        Polling.until("new invoices", () -> audit.rows("invoices") > invoices);
        TimeUnit.MILLISECONDS.sleep(delayMs);
        bed.kill();
        load.join();
        bed.stop();
    }

    /** Runs the server once to record its classes, and returns the JVM options that use them. */
    private static List<String> archiveClasses(Testbed bed, Customers customers, InvoiceAudit audit)
            throws Exception {
        Path archive = bed.spec().folder().resolve("classes.jsa");
        bed.start(QuickStart.recording(archive));
        customers.place(ORDERS_BEFORE_KILL, OutboxKillWorkload::cents).join();
        if (customers.confirmed().isEmpty()) {
            throw new IOException("the desk takes no orders, see " + bed.spec().folder());
        }
        Polling.until("the first invoices", () -> audit.ordersWithoutInvoice() == 0);
        bed.stop();
        return QuickStart.using(archive);
    }

    private static long cents(long number) {
        return number % DECLINE_EVERY == 0 ? Customers.ABOVE_LIMIT : Customers.WITHIN_LIMIT;
    }
}
