package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.DeploymentLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The applications with message-driven beans of an Open Liberty server, which start one at a time
 * after all others.
 *
 * <p>Liberty reads a table of all such beans' destinations whenever an application has started,
 * without a lock. If another application adds to it at that moment, the server removes the first
 * one and still reports it as started. {@code startAfterRef} would prevent that too, but an
 * application with it does not start again when its archive is replaced. So each gets its drop-in
 * in its turn.
 *
 * @param server the server's folder
 */
record LateApplications(Path server) {

    private static final long POLL_MS = 50;

    /** Keeps the elements of the applications for each start. */
    void declare(List<String> elements) throws IOException {
        Files.write(list(), elements);
    }

    /** Takes them out of the configuration of a server that does not run. */
    void withdraw() throws IOException {
        for (int i = 0; i < elements().size(); i++) {
            Files.deleteIfExists(dropIn(i));
        }
    }

    /** Adds the next application if the server's output shows that all before it have started. */
    boolean addNext(int next, String output) throws IOException {
        List<String> elements = elements();
        long archives;
        try (Stream<Path> files = Files.list(server.resolve("apps"))) {
            archives = files.filter(file -> file.toString().matches(".*\\.[we]ar")).count();
        }
        // Until the server is ready, it does not watch its configuration.
        if (!output.contains("CWWKF0011I")
                || !new DeploymentLog(output).hasStarted(archives - elements.size() + next)) {
            return false;
        }
        Path whole =
                Files.writeString(
                        server.resolve("late.part"), "<server>" + elements.get(next) + "</server>");
        Files.move(whole, dropIn(next), StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    /** Adds them all to a starting server, in the background. */
    void follow(Process process, Readiness.StartLog log) throws IOException {
        int count = elements().size();
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                for (int next = 0;
                                        next < count
                                                && !process.waitFor(
                                                        POLL_MS, TimeUnit.MILLISECONDS); ) {
                                    next += addNext(next, log.read()) ? 1 : 0;
                                }
                            } catch (IOException | InterruptedException e) {
                                System.err.println(
                                        "an application could not be added to "
                                                + server
                                                + ": "
                                                + e);
                            }
                        });
        thread.setDaemon(true);
        thread.start();
    }

    private List<String> elements() throws IOException {
        return Files.exists(list()) ? Files.readAllLines(list()) : List.of();
    }

    private Path list() {
        return server.resolve("late-applications.txt");
    }

    private Path dropIn(int index) {
        return server.resolve("configDropins/overrides/late-" + index + ".xml");
    }
}
