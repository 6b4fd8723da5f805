package io.mpreg.jms.source;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import java.util.Optional;

/**
 * The publications that a subscription gets.
 *
 * @param selector the application's selector; empty for none
 * @param excluded the origin whose messages it does not get; empty for none
 * @param proof present for a temporary topic
 */
record Interest(String pattern, String selector, String excluded, Optional<String> proof) {

    /** Binds the queue of a subscription. */
    void bind(QueueClient queues, ConsumerSpec consumer) {
        String queue = consumer.queue();
        String all = selector;
        if (!excluded.isEmpty()) {
            String header = '"' + Sources.ORIGIN + '"';
            all = "(" + header + " IS NULL OR " + header + " <> '" + excluded + "')";
            if (!selector.isEmpty()) {
                // Alone, because "a) OR (b" would pass between parentheses.
                Source.pull(queues, consumer, selector).close();
                all += " AND (" + selector + ")";
            }
        }
        QueueBinding binding =
                proof.map(secret -> QueueBinding.of(queue, pattern, secret))
                        .orElse(QueueBinding.of(queue, pattern))
                        .all(true);
        queues.bind(all.isEmpty() ? binding : binding.selector(all));
    }

    /** Returns a text that is the same for equal interests only. */
    String digest() {
        return StoredNames.digest(pattern + ' ' + excluded + ' ' + selector);
    }
}
