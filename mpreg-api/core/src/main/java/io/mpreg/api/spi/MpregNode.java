package io.mpreg.api.spi;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A running node, as the clients in its process see it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public interface MpregNode {

    NodeInfo info();

    /**
     * Creates a client that calls the node directly.
     *
     * @param application the name of the application, for the monitor
     * @param codec the codec for the application's values, in its own class loader
     */
    MpregClient client(String application, ValueCodec codec);

    /**
     * Creates a client that calls the node directly. Its listeners and functions run with the
     * application's class loader, naming and security context.
     *
     * @param application the name of the application, for the monitor
     * @param codec the codec for the application's values, in its own class loader
     * @param context runs a task on the calling thread in the application's context, like {@code
     *     ContextService.currentContextExecutor()}. The threads belong to the node, which adds more
     *     when listeners and functions block
     */
    MpregClient client(String application, ValueCodec codec, Executor context);

    /**
     * Opens a session of the client protocol within the process: frames of {@code mpreg.v1.json} as
     * UTF-8, one JSON object each.
     *
     * @param application the name of the application, for the monitor
     * @param inbound receives the node's frames; an empty array means that the node has closed the
     *     session
     * @return the receiver of frames for the node; an empty array closes the session
     */
    Consumer<byte[]> connect(String application, Consumer<byte[]> inbound);

    /**
     * Opens a session for an application whose edition decides its identity. That of a direct
     * client is in its codec.
     *
     * @since 0.5
     */
    default Consumer<byte[]> connect(
            String application, Edition edition, Consumer<byte[]> inbound) {
        return connect(application, inbound);
    }

    /**
     * Notifies the node that an application has stopped and closed its registrations. The node
     * drops its remaining references to the application's classes, so that they can be unloaded.
     *
     * @param application the name that its client was created with
     */
    default void left(String application) {}

    /**
     * Checks the text of a selector, which only a node can parse.
     *
     * @param field the name of the text in the error
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_SELECTOR}
     */
    default void checkSelector(String field, String selector) {}

    /**
     * Returns a view of this node whose clients and sessions act as a user, with that user's
     * permissions.
     *
     * @throws io.mpreg.api.MpregConfigException if the node does not support identities
     */
    default MpregNode as(Identity identity) {
        if (identity.isNone()) {
            return this;
        }
        throw Bridge.noIdentities();
    }
}
