package io.mpreg.it.contract.transactions;

import static java.util.Objects.requireNonNull;

import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.contract.Node;
import org.jboss.arquillian.container.spi.client.deployment.Deployment;
import org.jboss.arquillian.container.spi.client.deployment.DeploymentScenario;
import org.jboss.arquillian.container.spi.event.DeployDeployment;
import org.jboss.arquillian.container.spi.event.DeploymentEvent;
import org.jboss.arquillian.container.spi.event.UnDeployDeployment;
import org.jboss.arquillian.core.api.Event;
import org.jboss.arquillian.core.api.Instance;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.EventContext;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterSuite;
import org.jspecify.annotations.Nullable;

/**
 * An extension of Arquillian that leaves the node of {@link NodeFixture} deployed while its test
 * classes follow each other, because a deployment takes longer than most of them. Each class finds
 * the node without queues and without undecided transactions.
 */
public final class KeptNode implements LoadableExtension {

    /** The name of the deployment. */
    static final String NAME = "kept-node";

    @Inject private @Nullable Event<UnDeployDeployment> undeployments;
    @Inject private @Nullable Instance<DeploymentScenario> scenario;

    private @Nullable DeploymentEvent kept;

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(KeptNode.class);
    }

    public void deploy(@Observes(precedence = 1) EventContext<DeployDeployment> context) {
        DeploymentEvent event = context.getEvent();
        if (!isTheNode(event.getDeployment())) {
            if (!classHasTheNode()) {
                release();
            }
            context.proceed();
        } else if (kept == null) {
            context.proceed();
            kept = event;
        } else {
            empty();
        }
    }

    public void undeploy(@Observes(precedence = 1) EventContext<UnDeployDeployment> context) {
        if (kept == null || !isTheNode(context.getEvent().getDeployment())) {
            context.proceed();
        }
    }

    /** Runs before the server stops. */
    public void end(@Observes(precedence = 1) AfterSuite suite) {
        release();
    }

    private boolean classHasTheNode() {
        return requireNonNull(scenario).get().deployments().stream().anyMatch(KeptNode::isTheNode);
    }

    private static boolean isTheNode(Deployment deployment) {
        return NAME.equals(deployment.getDescription().getName());
    }

    private void release() {
        DeploymentEvent node = kept;
        kept = null;
        if (node != null) {
            requireNonNull(undeployments)
                    .fire(new UnDeployDeployment(node.getContainer(), node.getDeployment()));
        }
    }

    private static void empty() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            client.transactions()
                    .undecided(100)
                    .forEach(transaction -> client.transactions().rollback(transaction.id()));
            client.queues().list().stream()
                    .filter(queue -> !queue.startsWith("mpreg."))
                    .forEach(client.queues()::delete);
        }
    }
}
