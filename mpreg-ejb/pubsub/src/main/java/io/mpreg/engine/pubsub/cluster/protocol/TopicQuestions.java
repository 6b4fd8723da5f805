package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.selector.MessageSelector;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;

/**
 * The questions of pub/sub between nodes. An answer in bytes is a batch of a {@link
 * TopicBatchWriter}.
 */
public final class TopicQuestions {
    /** The time that a node has for one step of a transfer. */
    public static final Duration STEP_TIME = Duration.ofSeconds(5);

    /** A node's claim to take in a durable name. */
    public record Claim(String name, NameClaim claim) {}

    /** A position in the list of a durable name's messages, which has a number. */
    public record ListPosition(String name, long list, int position) {}

    private static final Form<MessageFilter> FILTER =
            Form.exact(MessageFilter.class)
                    .with(
                            MessageSelector.class,
                            FieldTypes.TEXT.convert(
                                    text -> MessageSelector.parse("selector", text),
                                    MessageSelector::text))
                    .build();

    private static final BodyCodec<BacklogQuery> BACKLOG_QUERY =
            BodyCodec.of(
                    Form.exact(BacklogQuery.class)
                            .with(MessageFilter.class, FILTER)
                            .with(
                                    PatternSet.class,
                                    FieldTypes.TEXT
                                            .convert(TopicPattern::of, TopicPattern::value)
                                            .list()
                                            .convert(
                                                    PatternSet::new,
                                                    set -> List.copyOf(set.patterns())))
                            .build());

    public static final MemberQuestion<BacklogQuery, byte[]> BACKLOG =
            step(FrameType.TOPIC_BACKLOG, BACKLOG_QUERY, BodyCodec.BYTES);

    public static final MemberQuestion<BacklogQuery, byte[]> LATEST =
            step(FrameType.TOPIC_LATEST, BACKLOG_QUERY, BodyCodec.BYTES);

    public static final MemberQuestion<ExplainQuery, List<ExplainQuery.Line>> EXPLAIN =
            MemberQuestion.of(
                    FrameType.TOPIC_EXPLAIN,
                    BodyCodec.of(
                            Form.exact(ExplainQuery.class)
                                    .with(
                                            TopicName.class,
                                            FieldTypes.TEXT.convert(
                                                    TopicName::of, TopicName::value))
                                    .build()),
                    BodyCodec.listOf(ExplainQuery.Line.class));

    /** Each command that waits for an event asks it, so it has a codec. */
    public static final MemberQuestion<WaitList, Nothing> WAITS =
            MemberQuestion.of(
                            FrameType.TOPIC_WAITS,
                            new BodyCodec<>(WaitList::toBytes, WaitList::of),
                            BodyCodec.NOTHING)
                    .in(Lane.CONTROL)
                    .within(Duration.ofSeconds(1));

    /** It is answered behind the messages that wait for the asking node. */
    public static final MemberQuestion<Nothing, Nothing> DRAIN =
            step(FrameType.TOPIC_DRAIN, BodyCodec.NOTHING, BodyCodec.NOTHING).in(Lane.MESSAGES);

    /** The first step of a name's move, which yields a list. It waits for other nodes in turn. */
    public static final MemberQuestion<Claim, Long> CLAIM_NAME =
            MemberQuestion.of(
                            FrameType.NAME_CLAIM,
                            BodyCodec.of(Claim.class),
                            BodyCodec.of(FieldTypes.WHOLE))
                    .within(STEP_TIME.multipliedBy(3));

    public static final MemberQuestion<ListPosition, byte[]> NAME_PAGE =
            step(FrameType.NAME_PAGE, BodyCodec.of(ListPosition.class), BodyCodec.BYTES);

    public static final MemberQuestion<ListPosition, Nothing> NAME_TAKEN =
            step(FrameType.NAME_TAKEN, BodyCodec.of(ListPosition.class), BodyCodec.NOTHING);

    /** The order to collect for a {@link NameDefinition}. */
    public static final MemberQuestion<byte[], Nothing> ADOPT_NAME =
            step(FrameType.NAME_ADOPT, BodyCodec.BYTES, BodyCodec.NOTHING);

    private TopicQuestions() {}

    private static <Q, A> MemberQuestion<Q, A> step(
            FrameType type, BodyCodec<Q> request, BodyCodec<A> answer) {
        return MemberQuestion.of(type, request, answer).within(STEP_TIME);
    }
}
