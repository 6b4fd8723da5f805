package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.Deployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a test server beyond its {@link NodeSpec}.
 *
 * @param database the database of the applications, if they need one
 * @param wars more applications, which share the server's API classes
 * @param profile the choice of features or subsystems
 * @param jms if present, MPREG is the default provider of Jakarta Messaging, for these applications
 * @param defaultDatabase the database behind the default data source, which then has XA
 * @param sessions whether Open Liberty keeps its HTTP sessions in MPREG
 */
public record ServerSetup(
        Optional<Database> database,
        List<Path> wars,
        Profile profile,
        Optional<List<Deployment>> jms,
        Optional<Database> defaultDatabase,
        boolean sessions) {

    public ServerSetup(Optional<Database> database, List<Path> wars, Profile profile) {
        this(database, wars, profile, Optional.empty(), Optional.empty(), false);
    }

    /** Returns the setup with the resource adapter and these applications; refuses a broken one. */
    public ServerSetup withJms(List<Path> archives) {
        return new ServerSetup(
                database,
                wars,
                profile,
                Optional.of(Deployment.of(archives)),
                defaultDatabase,
                sessions);
    }

    public ServerSetup withDatabase(Database shared) {
        return new ServerSetup(Optional.of(shared), wars, profile, jms, defaultDatabase, sessions);
    }

    public ServerSetup withDefaultDatabase(Database shared) {
        return new ServerSetup(database, wars, profile, jms, Optional.of(shared), sessions);
    }

    public ServerSetup withSessions(boolean inMpreg) {
        return new ServerSetup(database, wars, profile, jms, defaultDatabase, inMpreg);
    }

    /** A choice of features or subsystems. */
    public enum Profile {
        /** The configuration that the project ships. */
        STANDARD,
        /** Only the parts that MPREG and the order desk need, for many starts in a row. */
        LEAN,
        /** WildFly with its Artemis broker, and an XA data source beside the ordinary one. */
        ARTEMIS
    }

    static ServerSetup standard(NodeSpec spec) {
        return new ServerSetup(
                spec.has(Application.ORDERS)
                        ? Optional.of(Database.embedded(spec, "order-desk"))
                        : Optional.empty(),
                List.of(),
                Profile.STANDARD);
    }

    /** Returns all web applications: the samples of the spec, and {@link #wars}. */
    List<Path> allWars(NodeSpec spec, BuildTree tree) {
        List<Path> all = new ArrayList<>(wars);
        if (spec.has(Application.SAMPLE)) {
            all.add(tree.sample());
        }
        if (spec.has(Application.ORDERS)) {
            all.add(tree.orders());
        }
        return all;
    }
}
