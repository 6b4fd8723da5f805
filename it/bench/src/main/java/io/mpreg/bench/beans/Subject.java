package io.mpreg.bench.beans;

import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A product that the application uses. */
enum Subject {
    MPREG("MpregTransport", Part.values()),
    HAZELCAST("HazelcastTransport", Part.TOPIC, Part.CALL, Part.CACHED, Part.CODEC),
    INFINISPAN("InfinispanTransport", Part.CALL, Part.CACHED),
    VERTX("VertxTransport", Part.CALL),
    /** The messaging engine of Open Liberty, or WildFly's Artemis. */
    BROKER("BrokerTransport", Part.QUEUE);

    private final String transport;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<Part> parts;

    Subject(String transport, Part... parts) {
        this.transport = transport;
        this.parts = List.of(parts);
    }

    /** Returns its name, which is also that of its package in the application. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the class name of its transport. */
    String transport() {
        return Part.class.getPackageName() + "." + label() + "." + transport;
    }

    boolean has(Part part) {
        return parts.contains(part);
    }

    /** Returns whether its jars come from Maven. */
    boolean isLibrary() {
        return this != MPREG && this != BROKER;
    }

    /** Returns the ratio that the rate of MPREG shall reach beside this peer. */
    double target(Part part) {
        if (this == HAZELCAST && part == Part.CALL) {
            return 0.9;
        }
        return part == Part.QUEUE ? 3 : 1;
    }

    PeerFacts facts(Path root, Product server) throws IOException {
        if (isLibrary()) {
            return PeerFacts.library(new PeerLibrary(root, label()).version());
        }
        String version = new BuildTree(root).version(server);
        return new PeerFacts(
                "of " + (server == Product.LIBERTY ? "Open Liberty " : "WildFly ") + version,
                "a queue's messages forced before they are confirmed",
                false);
    }
}
