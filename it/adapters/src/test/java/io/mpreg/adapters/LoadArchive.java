package io.mpreg.adapters;

import io.mpreg.bench.WebArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An application that keeps sending to each kind of receiver while its node is redeployed. */
final class LoadArchive {

    private static final String CONFIGURATION =
            """
            mp.messaging.outgoing.to-queue.connector=mpreg
            mp.messaging.outgoing.to-queue.queue=load.channel
            mp.messaging.incoming.from-queue.connector=mpreg
            mp.messaging.incoming.from-queue.queue=load.channel
            mp.messaging.outgoing.to-topic.connector=mpreg
            mp.messaging.outgoing.to-topic.topic=load.channel
            mp.messaging.incoming.from-topic.connector=mpreg
            mp.messaging.incoming.from-topic.topic=load.channel
            """;

    private LoadArchive() {}

    static Path pack(Path folder) throws IOException {
        WebArchive war = new WebArchive();
        for (String type :
                List.of("BusyExecutor", "Flow", "Flows", "FlowListener", "LoadServlet")) {
            war.type(LoadArchive.class.getPackageName() + ".load." + type);
        }
        return war.text("classes/META-INF/microprofile-config.properties", CONFIGURATION)
                .writeTo(folder.resolve("load.war"));
    }
}
