package io.mpreg.it.contract;

import static java.util.Objects.requireNonNull;

import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import org.jboss.arquillian.container.spi.Container;
import org.jboss.arquillian.container.spi.ContainerRegistry;
import org.jboss.arquillian.container.spi.client.deployment.Deployment;
import org.jboss.arquillian.container.spi.client.deployment.DeploymentDescription;
import org.jboss.arquillian.container.spi.client.deployment.TargetDescription;
import org.jboss.arquillian.container.spi.event.DeployDeployment;
import org.jboss.arquillian.container.spi.event.DeploymentEvent;
import org.jboss.arquillian.container.spi.event.UnDeployDeployment;
import org.jboss.arquillian.core.api.Event;
import org.jboss.arquillian.core.api.Instance;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.arquillian.test.spi.event.suite.AfterSuite;
import org.jboss.arquillian.test.spi.event.suite.BeforeClass;
import org.jspecify.annotations.Nullable;

/**
 * An extension of Arquillian that deploys the node that {@link RunsOn} names, and keeps it while
 * its test classes follow each other, because a deployment takes longer than most of them.
 */
public final class KeptNode implements LoadableExtension {
    @Inject private @Nullable Event<DeploymentEvent> events;
    @Inject private @Nullable Instance<ContainerRegistry> containers;
    private @Nullable Deployment kept;

    @Override
    public void register(ExtensionBuilder builder) {
        builder.observer(KeptNode.class);
    }

    /** Runs before the deployments of the class. */
    public void begin(@Observes(precedence = 1) BeforeClass test) throws IOException {
        RunsOn on = test.getTestClass().getAnnotation(RunsOn.class);
        if (on == null) {
            release();
        } else if (kept != null && kept.getDescription().getName().equals(on.value().name())) {
            empty();
        } else {
            release();
            deploy(on.value());
        }
    }

    /** Runs before the server stops. */
    public void end(@Observes(precedence = 1) AfterSuite suite) {
        release();
    }

    private void deploy(SharedNode node) throws IOException {
        kept =
                new Deployment(
                        new DeploymentDescription(node.name(), node.ear()).shouldBeTestable(false));
        requireNonNull(events).fire(new DeployDeployment(server(), kept));
    }

    private void release() {
        Deployment node = kept;
        kept = null;
        if (node != null) {
            requireNonNull(events).fire(new UnDeployDeployment(server(), node));
        }
    }

    private Container server() {
        return requireNonNull(containers).get().getContainer(TargetDescription.DEFAULT);
    }

    private static void empty() {
        RemoteOptions administrator = RemoteOptions.to(Node.webSocket()).basic("ann", "ann-secret");
        try (RemoteMpregClient client = MpregClients.connect(administrator)) {
            client.transactions()
                    .undecided(100)
                    .forEach(transaction -> client.transactions().rollback(transaction.id()));
            client.queues().list().stream()
                    .filter(queue -> !queue.startsWith("mpreg."))
                    .forEach(client.queues()::delete);
        }
    }
}
