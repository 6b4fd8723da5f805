package io.mpreg.it.probe.carried;

import io.mpreg.api.Headers;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.schedule.MpregSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** A job for all tenants, with a transaction for each. */
@ApplicationScoped
public class Reminders {
    private static final List<String> TENANTS = List.of("ACME", "GLOBEX");

    @Inject Invoices invoices;

    @Inject
    @MpregQueue("reminders")
    Sender<String> reminders;

    @MpregSchedule(name = "remind", cron = "@yearly")
    public void remindAll() {
        for (String id : TENANTS) {
            reminders.header(Headers.CARRIED + "tenant", id).send("reminder");
        }
    }

    @MpregConsumer(queue = "reminders")
    public void remind(String text) {
        invoices.add(text);
    }
}
