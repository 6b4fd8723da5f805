package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The start procedure of one application server. */
interface Launcher {

    /** Lays out the server's folder, without MPREG. */
    void install(NodeSpec spec, ServerSetup setup) throws IOException;

    /** Puts a build of MPREG into an installed server that does not run. */
    void deploy(NodeSpec spec, Build build) throws IOException;

    /**
     * Makes MPREG the default provider of Jakarta Messaging in an installed server, and turns on
     * Reactive Messaging if an application uses it.
     *
     * @param folder the output of {@code mpreg jms configure} for the applications
     */
    void installJms(NodeSpec spec, List<Deployment> applications, Path folder) throws IOException;

    /** Applies a drop-in or a script to an installed server that does not run. */
    void configure(NodeSpec spec, Path file) throws IOException;

    /** Returns the file of the resource adapter, which exists if that is installed. */
    Path adapter(NodeSpec spec);

    /** Returns the folder of the applications, in which the running server notices changes. */
    Path applications(NodeSpec spec);

    /** Returns the URL of the server's readiness check. */
    String readiness(NodeSpec spec);

    /** Starts the process of an installed server; does not wait until it is ready. */
    Process launch(NodeSpec spec, List<String> jvmOptions, Map<String, String> environment)
            throws IOException, InterruptedException;

    /** Makes a running server deploy an archive once more; does not wait until it has. */
    void redeploy(NodeSpec spec, String fileName) throws IOException;

    /** Whether the server has taken up its latest redeployment. */
    boolean redeployed(NodeSpec spec, int times) throws IOException;

    /** The launcher of a product. */
    static Launcher of(Product product, BuildTree tree) {
        return switch (product) {
            case LIBERTY -> new LibertyLauncher(tree);
            case WILDFLY -> new WildFlyLauncher(tree);
        };
    }
}
