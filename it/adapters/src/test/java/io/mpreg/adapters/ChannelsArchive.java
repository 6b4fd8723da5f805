package io.mpreg.adapters;

import io.mpreg.bench.WebArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An application of Reactive Messaging that names MPREG only in its configuration. */
final class ChannelsArchive {

    private static final String CONFIGURATION =
            """
            mp.messaging.outgoing.placed.connector=mpreg
            mp.messaging.outgoing.placed.queue=shop.orders
            mp.messaging.incoming.orders.connector=mpreg
            mp.messaging.incoming.orders.queue=shop.orders
            mp.messaging.outgoing.billed.connector=mpreg
            mp.messaging.outgoing.billed.topic=shop.invoices.new
            mp.messaging.incoming.invoices.connector=mpreg
            mp.messaging.incoming.invoices.topic=shop.invoices.#
            mp.messaging.incoming.invoices.durable=shop.archive

            mp.messaging.outgoing.greeting.connector=mpreg
            mp.messaging.outgoing.greeting.topic=shop.started
            mp.messaging.incoming.greetings.connector=mpreg
            mp.messaging.incoming.greetings.topic=shop.started

            mp.messaging.outgoing.scanned.connector=mpreg
            mp.messaging.outgoing.scanned.queue=scans
            mp.messaging.incoming.scans.connector=mpreg
            mp.messaging.outgoing.listed.connector=mpreg
            mp.messaging.outgoing.listed.queue=lists
            mp.messaging.incoming.lists.connector=mpreg
            mp.messaging.incoming.notes.connector=mpreg
            mp.messaging.incoming.careless.connector=mpreg
            mp.messaging.outgoing.secret.connector=mpreg

            mp.messaging.connector.mpreg.prefetch=8
            mpreg.client.patience=2m
            """;

    private ChannelsArchive() {}

    static Path pack(Path folder) throws IOException {
        WebArchive war = new WebArchive();
        for (String type :
                List.of("Shop", "Shop$Order", "Shop$Invoice", "ShopServlet", "UnusedCarrier")) {
            war.type(ChannelsArchive.class.getPackageName() + ".channels." + type);
        }
        return war.text("classes/META-INF/microprofile-config.properties", CONFIGURATION)
                .writeTo(folder.resolve("channels.war"));
    }
}
