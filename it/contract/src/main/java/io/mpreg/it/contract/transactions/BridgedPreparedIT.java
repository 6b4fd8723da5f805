package io.mpreg.it.contract.transactions;

import io.mpreg.api.Attachment;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The contract with the application's own copy of the API, without an outbox. */
public class BridgedPreparedIT extends TransactionContract {

    private static final TestDatabase DATABASE = TestDatabase.h2();

    BridgedPreparedIT() {
        super(Attachment.BRIDGED, DATABASE);
    }

    @Deployment(name = "probe", order = 2, testable = false)
    public static WebArchive probe() {
        return Deployments.bundled("probe", DATABASE, Deployments.JOIN);
    }

    @Test
    void aRunningConsumerIsNotDeliveredAgain() {
        assertSlowConsumerRunsOnce();
    }
}
