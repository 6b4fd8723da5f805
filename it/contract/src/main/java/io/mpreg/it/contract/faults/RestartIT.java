package io.mpreg.it.contract.faults;

import static io.mpreg.it.contract.faults.FaultIT.LIMIT;
import static io.mpreg.it.contract.faults.FaultIT.direct;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.RemoteMpregClient;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Java client across a restart of its node. */
@ExtendWith(ArquillianExtension.class)
public class RestartIT {

    @ArquillianResource Deployer deployer;

    @Deployment(name = "node", managed = false, testable = false)
    public static EnterpriseArchive node() {
        return FaultIT.node();
    }

    @BeforeEach
    void begin() {
        deployer.deploy("node");
    }

    @AfterEach
    void end() {
        deployer.undeploy("node");
    }

    @Test
    void theNodeGoesAndComes() throws Exception {
        try (RemoteMpregClient client = direct()) {
            Registered registered = new Registered(client, "restart");
            try (RemoteMpregClient other = direct()) {
                registered.assertWorks(other);
                other.queues().send("restart-kept", QueueMessage.of("kept"));
            }
            deployer.undeploy("node");
            await().atMost(LIMIT).until(() -> client.state() == ConnectionState.CONNECTING);
            deployer.deploy("node");
            await().atMost(LIMIT).until(() -> client.state() == ConnectionState.CONNECTED);
            try (RemoteMpregClient other = direct()) {
                registered.assertWorks(other);
                assertThat(other.queues().info("restart-kept").orElseThrow().stats().depth())
                        .isEqualTo(1);
                other.queues().delete("restart-kept");
            }
        }
    }
}
