package io.mpreg.engine.rpc.remote;

import io.mpreg.api.workflow.Decision;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.WorkflowForms;
import java.nio.charset.StandardCharsets;

/**
 * A question about the requests of another node, which answers it with the caller's permissions.
 * The answer is a JSON object; an empty one means that the node does not have the request.
 *
 * @param id the id of the request or command
 * @param detail the digest of a durable request that is repeated, the command to skip, a signal,
 *     the JSON of a list's query or of a decision, or {@link #DONE} for a cancellation; otherwise
 *     empty
 */
public record RequestQuery(Kind kind, String id, Caller caller, String detail) {

    private static final BodyCodec<Fields> ANSWER =
            BodyCodec.binary(
                    (object, out) -> out.sized(Json.write(object.fields())),
                    in -> Fields.of(Json.message(in.sized(), ResultForm.VALUES)));

    /** The field in which the node that has a request says whether it has acted on it. */
    public static final String DONE = "done";

    /** The question to any node about its own requests. */
    public static final MemberQuestion<RequestQuery, Fields> OWN = question(FrameType.CALL_QUERY);

    /** The question to the keeper of the replicated requests. */
    static final MemberQuestion<RequestQuery, Fields> REPLICATED =
            question(FrameType.REPLICATED_CALL_QUERY);

    /** The questions; their names are part of the protocol. */
    public enum Kind {
        CANCEL,
        PROGRESS,
        ACTIVE,
        RESULT,
        STORED,
        AWAIT,
        STATUS,
        LIST,
        RETRY,
        SKIP,
        /** A decision that is neither a retry nor a skip. */
        DECIDE,
        SIGNAL,
        WATCH,
        /** Whether a signal has to follow one that the node keeps. */
        EARLIER_SIGNAL,
        /** Whether the node keeps a signal for the workflow, with the name in the detail. */
        KEPT_SIGNAL,
        /** Compares a workflow with the copy in the detail. */
        COPY,
        /** The ids of open workflows after the one in the detail. */
        OPEN_IDS,
        /** Stores the request in the detail, if the node has its listener. */
        TAKE_OVER,
        /** Stores the request in the detail, if the node keeps the caller's cancellation of it. */
        TAKE_CANCELLED,
        STAGES,
        POSITION
    }

    public RequestQuery(Kind kind, String id, ClientContext by) {
        this(kind, id, by.caller(), "");
    }

    /** Returns the question that carries a decision. */
    public static RequestQuery of(EncodedDecision decision, String id, Caller by) {
        return switch (decision.kind()) {
            case TRY_NOW -> new RequestQuery(Kind.RETRY, id, by, "");
            case SKIP -> new RequestQuery(Kind.SKIP, id, by, decision.step());
            default ->
                    new RequestQuery(
                            Kind.DECIDE,
                            id,
                            by,
                            new String(
                                    EncodedDecision.FORM.toBytes(decision),
                                    StandardCharsets.UTF_8));
        };
    }

    /** Returns the question for a page of workflows. */
    public static RequestQuery of(WorkflowForms.Search search, Caller by) {
        return new RequestQuery(
                Kind.LIST,
                "",
                by,
                new String(WorkflowForms.SEARCH.toBytes(search), StandardCharsets.UTF_8));
    }

    /** Returns the question whether a store keeps a signal. */
    public static RequestQuery of(SignalAddress kept) {
        return new RequestQuery(Kind.KEPT_SIGNAL, kept.workflow(), Caller.NODE, kept.name());
    }

    /** Returns the question whether a store has a workflow already. */
    public static RequestQuery of(CallDraft draft) {
        return new RequestQuery(Kind.STORED, draft.id(), draft.caller().caller(), draft.digest());
    }

    /** Returns the decision that it carries. */
    EncodedDecision decision(ClientContext by) {
        return kind == Kind.DECIDE
                ? EncodedDecision.FORM.read(
                        Fields.of(
                                Json.message(
                                        detail.getBytes(StandardCharsets.UTF_8),
                                        EncodedDecision.VALUES)))
                : EncodedDecision.of(
                        kind == Kind.SKIP ? Decision.skip(detail) : Decision.tryNow(), by.codec());
    }

    private static MemberQuestion<RequestQuery, Fields> question(FrameType type) {
        return MemberQuestion.of(type, BodyCodec.of(RequestQuery.class), ANSWER).in(Lane.CALLS);
    }
}
