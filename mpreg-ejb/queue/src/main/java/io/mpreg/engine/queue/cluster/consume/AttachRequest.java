package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.wire.form.Form;

/** The request that attaches a consumer of another node to its queue. */
record AttachRequest(
        String id,
        ConsumerSpec spec,
        Caller caller,
        Seat seat,
        boolean pulls,
        boolean longRetries,
        boolean longPauses) {
    static final Form<AttachRequest> FORM = Form.exact(AttachRequest.class).build();
}
