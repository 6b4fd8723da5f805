package io.mpreg.engine.registry.state;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.Map;

/** The questions between the nodes of a registry. All but the last go to the leader. */
public final class RegistryQuestions {
    /** A proposal for one incarnation of the registry, which {@link Lineage#incarnation} names. */
    public record Change(long incarnation, Proposal proposal) {}

    public static final MemberQuestion<Renewal, Delta> RENEW =
            of(
                    FrameType.REGISTRY_RENEW,
                    BodyCodec.of(Renewal.class),
                    BodyCodec.binary(Delta::write, Delta::read));

    /** Its timeout is longer than a change can wait for a silent node's lease. */
    public static final MemberQuestion<Change, Proposal.Outcome> PROPOSE =
            of(
                            FrameType.REGISTRY_PROPOSE,
                            BodyCodec.<Change>binary(
                                    (change, out) ->
                                            change.proposal.write(out.number(change.incarnation)),
                                    in -> new Change(in.number(), Proposal.read(in))),
                            BodyCodec.of(Proposal.Outcome.class))
                    .within(Duration.ofMillis(2 * Renewal.LEASE_MS));

    /** Whether the voters can do without the asking node. */
    public static final MemberQuestion<Nothing, Boolean> RETIRE =
            of(FrameType.REGISTRY_RETIRE, BodyCodec.NOTHING, BodyCodec.of(FieldTypes.FLAG))
                    .within(Duration.ofSeconds(1));

    /** The index that each node with a lease has. */
    public static final MemberQuestion<Nothing, Map<String, Long>> NODES =
            of(
                    FrameType.REGISTRY_NODES,
                    BodyCodec.NOTHING,
                    BodyCodec.of(FieldTypes.WHOLE.byKey(FieldTypes.TEXT)));

    /** The order to continue the registry from the addressee's copy. */
    public static final MemberQuestion<Nothing, Nothing> RECOVER =
            of(FrameType.REGISTRY_RECOVER, BodyCodec.NOTHING, BodyCodec.NOTHING)
                    .within(Duration.ofSeconds(10));

    private RegistryQuestions() {}

    private static <Q, A> MemberQuestion<Q, A> of(
            FrameType type, BodyCodec<Q> request, BodyCodec<A> answer) {
        return MemberQuestion.of(type, request, answer).in(Lane.CONTROL);
    }
}
