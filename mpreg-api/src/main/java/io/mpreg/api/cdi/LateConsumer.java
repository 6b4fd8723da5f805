package io.mpreg.api.cdi;

import io.mpreg.api.queue.Consumer;
import java.util.concurrent.CompletionStage;

/** A consumer that survives the replacement of its node. */
final class LateConsumer extends LateRegistration<Consumer> implements Consumer {

    LateConsumer(LateNode node, Standing<Consumer> standing) {
        super(node, standing);
    }

    @Override
    public String queue() {
        return current().queue();
    }

    @Override
    public CompletionStage<Void> ended() {
        return standing().ended();
    }

    @Override
    public void request(int deliveries) {
        current().request(deliveries);
    }
}
