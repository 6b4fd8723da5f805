package io.mpreg.engine.pubsub.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.pubsub.deliver.StorageReport;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * The bytes since handshake version 2. A later version must still read them: add to this test, and
 * change none.
 */
class TopicCodecTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String HEAD = "00000000000003f2000000000000004d01";
    private static final String FIRST =
            "01cf8080007f05000000000000000100000000000000020171065055425355420651554f"
                    + "52554d044849474806505542535542106170706c69636174696f6e2f6a736f6e01016b01"
                    + "76e807320101670901030137";
    private static final String SECOND = "018480800000060137";
    private static final String OTHERS =
            "029b808000090001044e4f444501620a4d505245472d31353033026e6f027b7d"
                    + "038180800006"
                    + "0483808000016708"
                    + "0588808000fffffffffffffffe"
                    + "06828080000304"
                    + "0000";
    private static final Assignment ASSIGNED = new Assignment(List.of("g"), 9, true, 3);
    private static final PatternSet PATTERNS = new PatternSet(List.of(TopicPattern.of("q.#")));

    private static UnifiedMessage message(long id, long deadline) {
        return new UnifiedMessage(
                new Ulid(1, id),
                TopicName.of("q"),
                MessageKind.PUBSUB,
                Guarantee.QUORUM,
                Priority.HIGH,
                Payload.json("7"),
                Headers.of("k", "v"),
                Provenance.local(MpregSystem.PUBSUB, "lab"),
                1000,
                deadline);
    }

    @Test
    void aRunHasFixedBytes() {
        TopicBatchWriter out = new TopicBatchWriter();
        out.message(message(2, 1050), 4, ASSIGNED);
        out.message(message(3, UnifiedMessage.NO_DEADLINE), 5, ASSIGNED);
        out.report(9, StorageReport.failed("b", MpregException.of(ErrorCode.UNAVAILABLE, "no")));
        out.seam(6);
        out.load("g", 8);
        out.origin(-2);
        out.more(3, 4);
        assertThat(HEX.formatHex(TopicBatchWriter.stamp(out.finish(), 1010, 77)))
                .isEqualTo(HEAD + FIRST + SECOND + OTHERS);
    }

    @Test
    void aRunOfALaterVersionIsReadWithoutItsAdditions() {
        String unknownRecord = "6302ffff";
        String secondWithUnknownField = "0107" + "8001" + "060137" + "abcd";
        for (String hex :
                List.of(
                        HEAD + FIRST + SECOND + OTHERS,
                        HEAD + FIRST + unknownRecord + secondWithUnknownField + OTHERS + "01ff")) {
            byte[] bytes = HEX.parseHex(hex);
            TopicBatchReader run =
                    new TopicBatchReader(
                            bytes, 0, bytes.length, new TopicBatchReader.Names("lab"), 5000);
            List<Object> read = new ArrayList<>();
            run.read(
                    (message, sequence, assignment) ->
                            read.addAll(List.of(message, sequence, assignment)),
                    0,
                    100);
            assertThat(read)
                    .containsExactly(
                            message(2, 5040),
                            4L,
                            ASSIGNED,
                            message(3, UnifiedMessage.NO_DEADLINE),
                            5L,
                            ASSIGNED);
            assertThat(run.position()).isEqualTo(77);
        }
    }

    @Test
    void requestsAndCatalogValuesHaveFixedBytes() {
        checkJson(
                "{'patterns':['q.#'],'filter':{'headers':{'k':'v'},'selector':'a'},'extent':1,'below':2,'end':3,'replay':4}",
                new BacklogQuery(PATTERNS, MessageFilter.of(Map.of("k", "v"), "a"), 1, 2, 3, 4),
                TopicQuestions.BACKLOG.request());
        check(
                "01018780800001010161010162",
                new WaitList(true, List.of(TopicPattern.of("a")), List.of(TopicPattern.of("b"))),
                WaitList::toBytes,
                WaitList::of);
        check(
                "010198808000016706535449434b59016b0103712e2301016b0176016102",
                new GroupShare.Counted(
                        new GroupShare(
                                "g",
                                GroupChoice.STICKY,
                                "k",
                                PATTERNS,
                                MessageFilter.of(Map.of("k", "v"), "a")),
                        2),
                GroupShare.Counted::toBytes,
                GroupShare.Counted::of);
        checkJson(
                "{'topic':'q','kind':'QUEUE','guarantee':'QUORUM'}",
                new ExplainQuery(TopicName.of("q"), MessageKind.QUEUE, Guarantee.QUORUM),
                TopicQuestions.EXPLAIN.request());
        checkJson(
                "{'body':[{'receives':false,'system':'RPC','id':'i','pattern':'p','text':'t'}]}",
                List.of(new ExplainQuery.Line(false, MpregSystem.RPC, "i", "p", "t")),
                TopicQuestions.EXPLAIN.answer());
    }

    @Test
    void framesAndCatalogKindsKeepTheirNames() {
        assertThat(
                        List.of(
                                FrameType.TOPIC_BATCH,
                                FrameType.TOPIC_STORED_BATCH,
                                FrameType.TOPIC_CREDIT,
                                FrameType.TOPIC_BACKLOG,
                                FrameType.TOPIC_LATEST,
                                FrameType.TOPIC_EXPLAIN,
                                FrameType.TOPIC_WAITS,
                                FrameType.TOPIC_DRAIN))
                .extracting(FrameType::code)
                .containsExactly(16, 17, 18, 19, 20, 21, 22, 23);
        assertThat(Demand.values())
                .extracting(Demand::kind)
                .startsWith("interest", "blocking-interest");
    }

    @Test
    void anUnknownConstantBecomesTheFallback() {
        assertThat(
                        TopicCodec.readConstant(
                                BinaryReader.record(TopicCodec.body(out -> out.text("LATER"))),
                                Priority.NORMAL))
                .isEqualTo(Priority.NORMAL);
    }

    private static <T> void checkJson(String json, T value, BodyCodec<T> codec) {
        check(
                HEX.formatHex(BinaryWriter.record(out -> out.text(json.replace('\'', '"')))),
                value,
                codec::write,
                codec::read);
    }

    private static <T> void check(
            String hex, T value, Function<T, byte[]> write, Function<byte[], T> read) {
        assertThat(HEX.formatHex(write.apply(value))).isEqualTo(hex);
        assertThat(read.apply(HEX.parseHex(hex + "01ff"))).isEqualTo(value);
    }
}
