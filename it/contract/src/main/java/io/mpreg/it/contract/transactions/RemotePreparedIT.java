package io.mpreg.it.contract.transactions;

import io.mpreg.api.Attachment;
import io.mpreg.it.contract.Node;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The contract over WebSocket, without an outbox. */
public class RemotePreparedIT extends TransactionContract {

    private static final TestDatabase DATABASE = TestDatabase.h2();

    RemotePreparedIT() {
        super(Attachment.REMOTE, DATABASE);
    }

    @Deployment(name = "probe", order = 2, testable = false)
    public static WebArchive probe() {
        return Deployments.bundled(
                "probe", DATABASE, Deployments.JOIN, "mpreg.client.url=" + Node.webSocket());
    }

    @Test
    void aRunningConsumerIsNotDeliveredAgain() {
        assertSlowConsumerRunsOnce();
    }
}
