package io.mpreg.it.contract.transactions;

import io.mpreg.api.Attachment;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The contract with shared API classes, without an outbox. */
public class SharedPreparedIT extends PhaseContract {

    private static final TestDatabase DATABASE = TestDatabase.h2();

    SharedPreparedIT() {
        super(Attachment.SHARED, DATABASE);
    }

    @Deployment(name = "probe", order = 2, testable = false)
    public static WebArchive probe() {
        return Deployments.shared("probe", DATABASE, Deployments.JOIN);
    }

    @Test
    void aRunningConsumerIsNotDeliveredAgain() {
        assertSlowConsumerRunsOnce();
    }
}
