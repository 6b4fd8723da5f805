package io.mpreg.bench.server;

import io.mpreg.api.ErrorCode;
import io.mpreg.wire.Fields;

/** An error reply of a node. */
public final class RequestRefused extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final boolean uncertain;

    RequestRefused(String node, String operation, Fields reply) {
        super(
                "%s refused %s with %s: %s"
                        .formatted(node, operation, reply.text("code"), reply.text("message", "")));
        code = reply.text("code");
        uncertain = reply.has("details") && reply.object("details").flag("uncertain", false);
    }

    /** Returns the code, such as {@code MPREG-1503}. */
    public String code() {
        return code;
    }

    /** Returns whether the node was unavailable, and is certain that nothing has happened. */
    public boolean isWithoutEffect() {
        return code.equals(ErrorCode.UNAVAILABLE.id()) && !uncertain;
    }
}
