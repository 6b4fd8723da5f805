package io.mpreg.bench.server;

import io.mpreg.bench.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.h2.tools.Server;

/** An H2 server on the loopback address, in a process that outlives the command. */
record DatabaseProcess(Database database, ProcessHandle process) {
    private static final int FIRST_PORT = 9192;
    private static final String NAME = "order-desk";

    /** Without this, H2 writes a commit up to half a second later. */
    private static final String DURABLE = ";WRITE_DELAY=0";

    /** Starts the server with the data in a folder, and waits until it listens. */
    static DatabaseProcess start(Path folder) throws IOException, InterruptedException {
        // The server creates no database for a client.
        try {
            new Database("jdbc:h2:" + Files.createDirectories(folder).resolve(NAME))
                    .connect()
                    .close();
        } catch (SQLException e) {
            throw new IOException(
                    "cannot open the database in " + folder + ": " + e.getMessage(), e);
        }
        int port = Servers.freePort(FIRST_PORT);
        Database database =
                new Database("jdbc:h2:tcp://127.0.0.1:" + port + "/" + NAME + DURABLE)
                        .withValidation();
        Path log = folder.resolve("console.log");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-Dh2.bindAddress=127.0.0.1",
                                "-cp",
                                database.driverJar().toString(),
                                Server.class.getName(),
                                "-tcp",
                                "-tcpPort",
                                Integer.toString(port),
                                "-baseDir",
                                folder.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        if (!Await.within(Duration.ofMinutes(1), () -> !process.isAlive() || answers(database))
                || !process.isAlive()) {
            process.destroyForcibly();
            throw new IOException("the database has not started, see " + log);
        }
        return new DatabaseProcess(database, process.toHandle());
    }

    private static boolean answers(Database database) {
        try {
            database.connect().close();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }
}
