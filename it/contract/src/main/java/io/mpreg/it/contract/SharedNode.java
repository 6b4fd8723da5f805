package io.mpreg.it.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;

/** The configurations of the EAR that several test classes share; see {@link RunsOn}. */
public enum SharedNode {
    /** The EAR as it was built. */
    PLAIN,

    /**
     * An open node with streams, a TCP port and high size limits. It retries a delivery once,
     * almost at once.
     */
    TUNED,

    /** A secured node without rules, with a TLS port, a listed origin and a public page. */
    SECURED;

    /** The origin whose pages may connect to {@link #SECURED}. */
    public static final String LISTED_ORIGIN = "https://shop.example";

    EnterpriseArchive ear() throws IOException {
        return switch (this) {
            case PLAIN -> Artefacts.ear();
            case TUNED ->
                    withoutData(
                            "mpreg.queue.backoff=10ms",
                            "mpreg.queue.max-retries=1",
                            "mpreg.transport.max-payload=32MiB",
                            "mpreg.transport.max-frame=32MiB",
                            "mpreg.transport.streams=true",
                            "mpreg.transport.tcp=" + Node.tcpAddress());
            case SECURED ->
                    withoutData(
                            // The key that secures the node stands behind a byte order mark.
                            "\uFEFFmpreg.transport.secured=true",
                            "mpreg.transport.origins=" + LISTED_ORIGIN,
                            "mpreg.transport.tcp=" + Node.tcpAddress(),
                            "mpreg.transport.tcp-tls=" + System.getProperty("mpreg.test.tls"),
                            "mpreg.security.public-page.subscribe=listed.#",
                            "mpreg.security.public-page.call=mpreg.echo",
                            "mpreg.security.public-page.rate=1000",
                            "mpreg.security.public-page.user-rate=1000");
        };
    }

    private static EnterpriseArchive withoutData(String... settings) throws IOException {
        Path data = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "node");
        return Artefacts.configured(String.join("\n", settings) + "\nmpreg.node.data-dir=" + data);
    }
}
