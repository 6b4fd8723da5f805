package io.mpreg.bench.server;

import io.mpreg.bench.UsageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.h2.tools.Server;

/** A database outside the application server, which therefore survives a kill. */
public record DatabaseServer(Database database, Optional<Process> script, Closeable stop)
        implements Closeable {

    private static final int NOT_INSTALLED = 3;

    /** Starts {@code h2} in this process, or {@code postgresql} in one of its own. */
    public static DatabaseServer start(String product, Path root, int port)
            throws IOException, InterruptedException, SQLException {
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "h2" -> h2(port);
            case "postgresql", "postgres" -> postgresql(root, port, Map.of());
            default ->
                    throw new UsageException(
                            "--set database takes h2 or postgresql, not '" + product + "'");
        };
    }

    private static DatabaseServer h2(int port) throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        String name = "mem:" + UUID.randomUUID();
        new Database("jdbc:h2:" + name + ";DB_CLOSE_DELAY=-1").connect().close();
        Server server =
                Server.createTcpServer("-tcpPort", Integer.toString(port), "-tcpDaemon").start();
        return new DatabaseServer(
                new Database("jdbc:h2:tcp://127.0.0.1:" + port + "/" + name),
                Optional.empty(),
                server::stop);
    }

    /** Starts PostgreSQL with further environment variables. */
    public static DatabaseServer postgresql(Path root, int port, Map<String, String> environment)
            throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(
                                root.resolve("it/orders/postgresql").toString(),
                                Integer.toString(port),
                                Database.USER,
                                TestUsers.PASSWORD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().putAll(environment);
        Process script = command.start();
        String url = script.inputReader().readLine();
        if (url == null) {
            if (script.waitFor() == NOT_INSTALLED) {
                throw new UsageException("PostgreSQL is not installed; use --set database=h2");
            }
            throw new IOException("PostgreSQL did not start");
        }
        return new DatabaseServer(
                new Database(url),
                Optional.of(script),
                () -> {
                    script.getOutputStream().close();
                    script.onExit().join();
                });
    }

    /** Ends PostgreSQL as a crash does. */
    public void crash() throws IOException {
        command("stop");
    }

    /** Starts PostgreSQL again with its data. */
    public void restart() throws IOException {
        command("start");
    }

    /** Starts a standby that streams from PostgreSQL. */
    public void startStandby() throws IOException {
        command("standby");
    }

    /** Lets the standby get all commits so far, and no later one. */
    public void lagStandby() throws IOException {
        command("lag");
    }

    /** Ends PostgreSQL as a crash does, and promotes the lagging standby at the same address. */
    public void failOver() throws IOException {
        command("failover");
    }

    private void command(String word) throws IOException {
        Process process =
                script.orElseThrow(() -> new UsageException("only PostgreSQL can be restarted"));
        process.outputWriter().append(word).append('\n').flush();
        if (!word.equals(process.inputReader().readLine())) {
            throw new IOException("PostgreSQL has failed at '" + word + "'");
        }
    }

    @Override
    public void close() throws IOException {
        stop.close();
    }
}
