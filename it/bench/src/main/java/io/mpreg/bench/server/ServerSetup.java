package io.mpreg.bench.server;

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
 */
public record ServerSetup(Optional<Database> database, List<Path> wars, Profile profile) {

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
                        ? Optional.of(Database.embedded(spec))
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
