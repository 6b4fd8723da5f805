package io.mpreg.engine.query;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.ActiveOperation;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.PairReading;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import java.util.List;
import java.util.Optional;

/** The questions of the monitor to all members. Each list is filtered for its caller. */
final class MonitorQuestions {
    record Search(Caller caller, EventQuery query) {}

    record Active(Caller caller, Optional<MpregSystem> system, int limit) {}

    record History(Caller caller, String session, int limit) {}

    static final MemberQuestion<Search, FoundEvents> SEARCH =
            MemberQuestion.of(
                    FrameType.MONITOR_SEARCH, BodyCodec.of(Search.class), FoundEvents.CODEC);

    static final MemberQuestion<Active, List<ActiveOperation>> ACTIVE =
            MemberQuestion.of(
                    FrameType.MONITOR_ACTIVE,
                    BodyCodec.of(Active.class),
                    BodyCodec.listOf(ActiveOperation.class));

    /** The last requests of a session; empty if it is unknown or the caller may not see it. */
    static final MemberQuestion<History, Optional<List<RecentRequest>>> HISTORY =
            MemberQuestion.of(
                    FrameType.MONITOR_HISTORY,
                    BodyCodec.of(History.class),
                    BodyCodec.of(Form.exact(RecentRequest.class).build().list().optional()));

    static final MemberQuestion<Nothing, List<Alert>> ALERTS =
            MemberQuestion.of(
                    FrameType.MONITOR_ALERTS, BodyCodec.NOTHING, BodyCodec.listOf(Alert.class));

    private static final Form<PairReading> PAIR =
            Form.exact(PairReading.class)
                    .as(
                            "latencies",
                            FieldTypes.WHOLE.byKey(
                                    FieldTypes.TEXT.convert(Long::valueOf, Object::toString)))
                    .build();

    static final MemberQuestion<Nothing, List<PairReading>> PAIRS =
            MemberQuestion.of(
                    FrameType.MONITOR_PAIRS, BodyCodec.NOTHING, BodyCodec.of(PAIR.list()));

    static final MemberQuestion<Nothing, MemberFigures> FIGURES =
            MemberQuestion.of(FrameType.MONITOR_FIGURES, Nothing.class, MemberFigures.class);

    private MonitorQuestions() {}
}
