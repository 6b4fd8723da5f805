package io.mpreg.cli.jms.server;

import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.Server;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Wiring;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** The files that one server needs for an application. */
public final class ServerFiles {
    /** The content of a file. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** A file, with the sentence that says how to install it. */
    public record Output(String name, String use, Content content) {}

    private ServerFiles() {}

    /** Returns the files, and amends the application's descriptors in memory for them. */
    public static List<Output> of(
            Server server,
            Application application,
            Declarations declarations,
            Wiring wiring,
            Findings findings) {
        DescriptorEdits edits = new DescriptorEdits(server, declarations, findings);
        if (server == Server.WILDFLY) {
            String script =
                    new WildFlyScript(application, declarations, wiring, edits, findings).write();
            return List.of(
                    text(
                            application.baseName() + "-jms.cli",
                            "run it with jboss-cli.sh -Dconfig=standalone.xml --file while the server is stopped, and deploy "
                                    + application.fileName()
                                    + " under that name",
                            script));
        }
        Output dropIn =
                text(
                        application.baseName() + "-jms.xml",
                        "put it in the server's configDropins/defaults",
                        new LibertyDropIn(application, declarations, wiring, edits, findings)
                                .write());
        if (application.changes().isEmpty()) {
            return List.of(dropIn);
        }
        return List.of(
                dropIn,
                new Output(
                        application.fileName(),
                        "deploy this copy, which differs only in "
                                + application.changes().stream()
                                        .map(file -> file.path())
                                        .collect(Collectors.joining(", ")),
                        application::copyTo));
    }

    private static Output text(String name, String use, String text) {
        return new Output(name, use, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
