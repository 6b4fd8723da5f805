package io.mpreg.adapters.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.MpregClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The body of every method of the table. It calls the test over a socket, reports what its context
 * lacks, and blocks until the test gives an order.
 *
 * <p>The archives replace {@code xxx} in all classes of this package by {@code war} or {@code ear}.
 */
@ApplicationScoped
public class Work {

    @Inject MpregClient mpreg;

    /** The failure that opens the breakers. */
    public static class Unreachable extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Reports a call, carries out the order, and returns the payload. */
    public String run(String row, String payload) {
        return run(row, payload, order -> mpreg.queues().send(row + ".out", order));
    }

    /** Does the same with another way to send. */
    public String run(String row, String payload, Consumer<String> out) {
        String order = ask(row, payload);
        switch (order) {
            case "commit" -> write(row, order, out);
            case "rollback" -> {
                write(row, order, out);
                throw new IllegalStateException("as ordered");
            }
            case "unreachable" -> throw new Unreachable();
            default -> {}
        }
        return payload;
    }

    private String ask(String row, String payload) {
        int port =
                ConfigProvider.getConfig(Work.class.getClassLoader())
                        .getValue("test.port", Integer.class);
        try (Socket test = new Socket(InetAddress.getLoopbackAddress(), port)) {
            test.getOutputStream()
                    .write(String.join("\t", row, payload, faults() + "\n").getBytes(UTF_8));
            return new String(test.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> faults() {
        List<String> faults = new ArrayList<>();
        Thread thread = Thread.currentThread();
        if (thread.getName()
                .matches("(Default Executor|default task|EE-ManagedExecutorService).*")) {
            faults.add("runs on the server's thread " + thread.getName());
        }
        try {
            if (!"xxx".equals(lookUp("java:app/env/archive"))) {
                faults.add("has the JNDI names of another application");
            }
            if (thread.getContextClassLoader().loadClass(Work.class.getName()) != Work.class) {
                faults.add("has the class loader of another application");
            }
        } catch (NamingException | ClassNotFoundException e) {
            faults.add("lacks its context: " + e.toString().replaceAll("\\s+", " "));
        }
        return faults;
    }

    private void write(String row, String order, Consumer<String> out) {
        try (Connection connection = ((DataSource) lookUp("java:app/jdbc/table")).getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO WRITTEN VALUES (?, ?)")) {
            insert.setString(1, row);
            insert.setString(2, order);
            insert.executeUpdate();
        } catch (SQLException | NamingException e) {
            throw new IllegalStateException(e);
        }
        out.accept(order);
    }

    @SuppressWarnings("BanJNDI") // constant names
    private static Object lookUp(String name) throws NamingException {
        return InitialContext.doLookup(name);
    }
}
