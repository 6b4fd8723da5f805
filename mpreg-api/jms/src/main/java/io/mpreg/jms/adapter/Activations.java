package io.mpreg.jms.adapter;

import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.LocalLink;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The active message-driven beans of an adapter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Activations {

    /** The time for which a deployment waits for a consumer, so that it usually finds it open. */
    private static final Duration DEPLOYMENT = Duration.ofSeconds(2);

    private final Map<Key, Activation> active = new ConcurrentHashMap<>();
    private final DeclaredBeans declared;

    /** The node that all beans have tried; weak, so that a stopped one can be unloaded. */
    private volatile WeakReference<MpregNode> tried = new WeakReference<>(null);

    /** The last attempt that has taken longer than that. Until it ends, no deployment waits. */
    private volatile CompletableFuture<?> stalled = CompletableFuture.completedFuture(true);

    Activations(DeclaredBeans declared) {
        this.declared = declared;
    }

    /**
     * Begins the deliveries to a bean.
     *
     * @throws JMSException if the node at once refuses its selector or its destination
     */
    void add(MessageEndpointFactory endpoints, ActivationSpec spec, Activation activation)
            throws JMSException {
        remove(endpoints, spec);
        if (active.values().stream().anyMatch(activation::collidesWith)) {
            activation.close();
            throw JmsErrors.badRequest(
                    "subscriptionName: two beans of "
                            + endpoints.getEndpointClass().getName()
                            + " in one module would share the messages of one subscription; give each a name");
        }
        active.put(new Key(endpoints, spec), activation);
        activation
                .declaration()
                .ifPresent(
                        part ->
                                declared.add(
                                        activation,
                                        endpoints.getEndpointClass().getClassLoader(),
                                        part));
        MessageDrivenBeans.activated(
                activation.asActivated(
                        endpoints.getEndpointClass(),
                        () -> endsWithin(LocalLink.PATIENCE, activation.open())));
        tried = new WeakReference<>(null);
        CompletableFuture<Optional<JMSException>> attempt = activation.open();
        if (!stalled.isDone()) {
            return;
        }
        if (!endsWithin(DEPLOYMENT, attempt)) {
            stalled = attempt;
            return;
        }
        Optional<JMSException> refusal = attempt.join().filter(Activation::isFinal);
        if (refusal.isPresent()) {
            remove(endpoints, spec);
            throw refusal.get();
        }
    }

    private static boolean endsWithin(Duration time, CompletableFuture<?> attempt) {
        try {
            attempt.get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    void remove(MessageEndpointFactory endpoints, ActivationSpec spec) {
        Activation activation = active.remove(new Key(endpoints, spec));
        if (activation != null) {
            try {
                activation.close();
            } finally {
                declared.remove(activation);
            }
        }
    }

    /**
     * Opens the subscriptions of the beans that have waited for a node. An application calls this
     * before it sends, so that its beans do not miss its first publications.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void catchUp() {
        MpregNode node = NodeRegistry.current().orElse(null);
        if (node != null && node != tried.get()) {
            CompletableFuture<?>[] attempts =
                    active.values().stream()
                            .filter(Activation::subscribesHere)
                            .map(Activation::open)
                            .toArray(CompletableFuture<?>[]::new);
            endsWithin(LocalLink.PATIENCE, CompletableFuture.allOf(attempts));
            tried = new WeakReference<>(node);
        }
    }

    void close() {
        List.copyOf(active.keySet()).forEach(key -> remove(key.endpoints, key.spec));
    }

    private record Key(MessageEndpointFactory endpoints, ActivationSpec spec) {}
}
