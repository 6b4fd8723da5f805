package io.mpreg.jms.adapter;

import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The active message-driven beans of an adapter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Activations {

    private final Map<Key, Activation> active = new ConcurrentHashMap<>();

    /** The node that all beans have tried; weak, so that a stopped one can be unloaded. */
    private volatile WeakReference<MpregNode> tried = new WeakReference<>(null);

    void add(MessageEndpointFactory endpoints, ActivationSpec spec, Activation activation)
            throws JMSException {
        activation.start();
        Activation former = active.put(new Key(endpoints, spec), activation);
        tried = new WeakReference<>(null);
        if (former != null) {
            former.close();
        }
    }

    void remove(MessageEndpointFactory endpoints, ActivationSpec spec) {
        Activation activation = active.remove(new Key(endpoints, spec));
        if (activation != null) {
            activation.close();
        }
    }

    /**
     * Opens the consumers of the beans that have waited for a node. An application calls this
     * before it sends, so that its beans do not miss its first publications.
     */
    void catchUp() {
        MpregNode node = NodeRegistry.current().orElse(null);
        if (node != null && node != tried.get()) {
            active.values().forEach(Activation::catchUp);
            tried = new WeakReference<>(node);
        }
    }

    void close() {
        List.copyOf(active.keySet()).forEach(key -> remove(key.endpoints, key.spec));
    }

    private record Key(MessageEndpointFactory endpoints, ActivationSpec spec) {}
}
