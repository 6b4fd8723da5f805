package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Guarantee;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.util.stream.Stream;

/** The line for a publication that has reached nobody, which helps to find a misspelt topic. */
final class UnmatchedPublications {

    private static final System.Logger LOG =
            System.getLogger(UnmatchedPublications.class.getName());

    private UnmatchedPublications() {}

    /**
     * Logs a message that no subscriber got, unless a queue, a function or another cluster takes
     * it.
     */
    static void log(ExchangeContext shared, UnifiedMessage message) {
        boolean guaranteed = message.guarantee() != Guarantee.FIRE_AND_FORGET;
        if (message.topic().isControl()
                || Stream.of(message, message.withKind(MessageKind.QUEUE))
                        .flatMap(one -> shared.router.route(one).targets().stream())
                        .map(Target::interest)
                        .anyMatch(
                                interest ->
                                        interest.kind() == InterestKind.QUEUE_BINDING
                                                ? guaranteed
                                                        || interest.guaranteeForAll().isPresent()
                                                : interest.kind() != InterestKind.SUBSCRIPTION)) {
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "message {0} on topic ''{1}'' has reached nobody; see mpreg explain {1}",
                message.id(),
                LogText.of(message.topic().value()));
    }
}
