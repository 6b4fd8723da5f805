package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.it.contract.FaultProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * The outcome of transactions whose node is away, and whose application ends before it is back. The
 * workload {@code transaction-kill} kills whole servers.
 */
public class OutageIT extends NodeFixture {

    private static final TestDatabase DATABASE = TestDatabase.h2();
    private static final FaultProxy PROXY = openProxy();
    private static final String THROUGH_PROXY =
            "mpreg.client.patience=500ms\nmpreg.client.url=" + PROXY.webSocket();

    @ArquillianResource Deployer deployer;

    @Deployment(name = "outbox", managed = false, testable = false)
    public static WebArchive outbox() {
        return Deployments.shared(
                "outbox", DATABASE, Deployments.JOIN, Deployments.OUTBOX, THROUGH_PROXY);
    }

    @Deployment(name = "prepared", managed = false, testable = false)
    public static WebArchive prepared() {
        return Deployments.shared("prepared", DATABASE, Deployments.JOIN, THROUGH_PROXY);
    }

    @AfterAll
    static void closeProxy() throws Exception {
        PROXY.close();
    }

    @Test
    void withAnOutboxNothingIsLostOrDoneTwice() {
        withApplication(
                "outbox",
                probe -> {
                    // The commit succeeds, and the message goes later.
                    probe.run("annotation", id, "persist send pause send", OutageIT::cutOff)
                            .assertSucceeded();
                    assertThat(DATABASE.rows(id)).isOne();
                    assertThat(sent(id)).isZero();
                    reconnect(probe);
                    awaitSent(id, 2);

                    // A consumer commits, but neither its acknowledgement nor its message gets out.
                    client.queues().send("ejb", id + "|persist send pause-in-commit");
                    probe.duringPause(OutageIT::cutOff);
                    eventually(() -> assertThat(DATABASE.rows(id)).isEqualTo(2));
                });
        assertThat(sent(id)).isEqualTo(2);
        assertThat(stats("ejb").acknowledged()).isZero();

        withApplication(
                "outbox",
                probe -> {
                    eventually(() -> assertThat(stats("ejb").acknowledged()).isOne());
                    eventually(() -> assertThat(DATABASE.count("MPREG_OUTBOX")).isZero());
                });
        assertThat(sent(id)).isEqualTo(3);
        assertThat(DATABASE.rows(id)).isEqualTo(2);
    }

    @Test
    void withoutAnOutboxTheSendFailsOrAnOperatorDecides() {
        withApplication(
                "prepared",
                probe -> {
                    // Away at the send.
                    Probe.Outcome outcome =
                            probe.run("annotation", id, "persist pause send", OutageIT::cutOff);
                    assertThat(outcome.completed()).isEqualTo("persist pause");
                    assertThat(outcome.failure()).contains("MPREG-1503");
                    reconnect(probe);

                    // Away at the commit.
                    assertThat(
                                    probe.run("user", id, "persist send pause", OutageIT::cutOff)
                                            .failure())
                            .contains("MPREG-1503");
                    assertThat(DATABASE.rows(id)).isZero();
                    reconnect(probe);

                    // Away after the message is prepared: the application completes the commit
                    // later.
                    probe.run("user", id, "persist send pause-in-commit", OutageIT::cutOff)
                            .assertSucceeded();
                    reconnect(probe);
                    awaitSent(id, 1);

                    // The same, but the application ends first.
                    probe.run("user", id, "persist send pause-in-commit", OutageIT::cutOff)
                            .assertSucceeded();
                });
        assertThat(DATABASE.rows(id)).isEqualTo(2);
        assertThat(sent(id)).isOne();

        List<UndecidedTransaction> undecided = client.transactions().undecided(10);
        assertThat(undecided).hasSize(1);
        client.transactions().commit(undecided.get(0).id());
        awaitSent(id, 2);
    }

    private void withApplication(String name, Consumer<Probe> test) {
        PROXY.refusing(false);
        deployer.deploy(name);
        try {
            Probe probe = new Probe(name);
            reconnect(probe);
            test.accept(probe);
        } finally {
            deployer.undeploy(name);
        }
    }

    private static void cutOff() {
        PROXY.refusing(true);
        PROXY.cut();
    }

    private static void reconnect(Probe probe) {
        PROXY.refusing(false);
        eventually(() -> probe.run("none", "ping", "send").assertSucceeded());
    }

    private static FaultProxy openProxy() {
        try {
            return FaultProxy.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
