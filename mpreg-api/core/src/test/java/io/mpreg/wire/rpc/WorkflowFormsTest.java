package io.mpreg.wire.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawPaths;
import io.mpreg.wire.transaction.DeferredCall;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields of workflows pass through frames and storage unchanged, or are refused by name. */
public class WorkflowFormsTest {

    private static final String SAGA =
            "{'commands':[{'name':'a','function':'f','follows':['b'],'delayMs':5,"
                    + "'notBefore':'2030-01-01T00:00:00Z',"
                    + "'retry':{'attempts':3,'backoffMs':7,'on':['Busy']},"
                    + "'compensate':{'function':'undo','args':[1.10,-0.0,{'$ref':'a.id'},null],"
                    + "'kwargs':{'sum':{'b':1e400,'a':12345678901234567890123}}}}],"
                    + "'onEnd':{'queue':'ends'}}";

    private static final String END =
            "{'requestId':'r','correlationId':'c','results':{},'outcomes':{"
                    + "'pay':{'status':'SUCCEEDED','attempt':1,'value':{'sum':1.10}},"
                    + "'ship':{'status':'FAILED','error':{'code':'MPREG-1003','message':'no',"
                    + "'type':'NoStock','refusal':true}}},'successRate':50.0,"
                    + "'compensations':{'pay':{'status':'SUCCEEDED','value':{'sum':-1.10}}},"
                    + "'state':'COMPENSATED'}";

    /** A value of the application. */
    public record Payment(BigDecimal sum) {}

    private static Payload json(String text) {
        return Payload.json(text.replace('\'', '"'));
    }

    private static RpcRequest fromFrame(String text) {
        return CallReader.request(
                Fields.request(
                        (Map<?, ?>) Json.parse(json(text).bytes(), RawPaths.of("commands"))));
    }

    private static RpcRequest fromStorage(String text) {
        Ulid id = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");
        return DeferredCall.request(new DeferredOperation.Call(id, "r", json(text)));
    }

    private static String written(RpcRequest request) {
        return new String(Json.write(new CallWriter(Codecs.plain()).of(request)), UTF_8)
                .replace('"', '\'');
    }

    @Test
    void theArgumentsOfACompensationKeepTheirBytes() {
        assertThat(written(fromFrame(SAGA))).isEqualTo(SAGA);
        assertThat(written(fromStorage(SAGA)).replace("'requestId':'r',", "")).isEqualTo(SAGA);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'attempts':3,      | 'tries':3,            | commands[0].retry.tries
                    'attempts':3,      | ""                    | commands[0].retry.attempts
                    'attempts':3       | 'attempts':2.5        | commands[0].retry.attempts
                    'backoffMs':7      | 'backoff':7           | commands[0].retry.backoff
                    'backoffMs':7      | 'backoffMs':-1        | commands[0].retry.backoffMs
                    'function':'undo', | ""                    | commands[0].compensate.function
                    'kwargs'           | 'version'             | commands[0].compensate.version
                    'queue':'ends'     | 'stream':'ends'       | onEnd.stream
                    'queue':'ends'     | ""                    | onEnd
                    'queue':'ends'     | 'queue':'a','topic':'b' | onEnd
                    """)
    void aWrongFieldIsRefusedByItsName(String good, String bad, String field) {
        assertThatThrownBy(() -> fromFrame(SAGA.replace(good, bad)))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("field", field));
    }

    @Test
    void eachCodecReadsTheAnnouncementOfAnEnd() {
        try (ApplicationCodec standard = Codecs.standard(getClass().getClassLoader())) {
            for (var codec : List.of(Codecs.plain(), standard)) {
                RpcResult result = codec.decode(json(END), RpcResult.class);

                assertThat(result.state()).isEqualTo(WorkflowState.COMPENSATED);
                assertThat(result.result("pay").as(Payment.class).sum()).isEqualTo("1.10");
                assertThat(result.outcomes().get("ship").error())
                        .contains(new CommandOutcome.Error("MPREG-1003", "no", "NoStock", true));
                CommandOutcome undone = result.compensations().get("pay");
                assertThat(undone.status()).isEqualTo(CommandStatus.SUCCEEDED);
                assertThat(undone.value().orElseThrow().as(Payment.class).sum()).isEqualTo("-1.10");
            }
        }
    }

    @Test
    void anotherMessageIsNoResult() {
        for (String other : List.of("7", "[]", "{'requestId':'r'}", "{'outcomes':1}", "{")) {
            assertThatThrownBy(() -> Codecs.plain().decode(json(other), RpcResult.class))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.CONVERSION));
        }
    }
}
