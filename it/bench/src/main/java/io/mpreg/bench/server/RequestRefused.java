package io.mpreg.bench.server;

import io.mpreg.wire.Fields;

/** An error reply of a node. */
public final class RequestRefused extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final boolean unknownOperation;

    RequestRefused(String node, String operation, Fields reply) {
        super(
                "%s refused %s with %s: %s"
                        .formatted(node, operation, reply.text("code"), reply.text("message", "")));
        code = reply.text("code");
        unknownOperation =
                reply.has("details") && "op".equals(reply.object("details").fields().get("field"));
    }

    /** Returns the code, such as {@code MPREG-1503}. */
    public String code() {
        return code;
    }

    /** Returns whether the node's release lacks the operation. */
    boolean isUnknownOperation() {
        return unknownOperation;
    }
}
