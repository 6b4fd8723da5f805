package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Later tries find the rows of steps that release 0.5.0 has stored. Never change the literals. */
class ReleasedStepRowsTest extends OutboxFixture {
    private static final String TABLE =
            "CREATE TABLE MPREG_STEP (ID CHAR(64) NOT NULL PRIMARY KEY, APPLICATION VARCHAR(255) NOT NULL, WORKFLOW VARCHAR(1500) NOT NULL, ENDED SMALLINT NOT NULL, DUE BIGINT NOT NULL, OUTCOME VARBINARY NOT NULL)";
    private static final String ROWS =
            """
            INSERT INTO MPREG_STEP VALUES
              ('07756f4e82c3173dbb4e46a0d5df078dab2c90229922320febbb4744d550c89e', 'shop', 'order+17', 0, 1000000,
                X'01009580800000106170706c69636174696f6e2f6a736f6e023432'),
              ('0e4991ab2adad2fa54a7fba9b9e735687149afb7081403dc53727818bac9ba87', 'shop', 'order+17', 0, 1000000,
                X'01009480800001086e6f20636f76657201086465636c696e6564')
            """;

    private final StepRows rows =
            new StepRows(database, new StepTable("shop", clock, Duration.ofDays(7)));

    ReleasedStepRowsTest() {
        super("h2");
    }

    /** The parts of a call that make its key. */
    record Call(Optional<String> principal, String requestId, String command, String function) {}

    private static StepKey key(String step) {
        Call call = new Call(Optional.of("ann"), "order 17", step, "billing." + step);
        return StepKey.of(Partial.of(RpcContext.class, call), StepTry.inquiry("run-1"));
    }

    @Test
    void aValueAndARefusalAreFound() throws Exception {
        server.sql(TABLE);
        server.sql(ROWS);

        assertThat(rows.find(key("pay")).orElseThrow().report().text()).isEqualTo("42");
        assertThat(rows.find(key("insure")).orElseThrow().refusal().orElseThrow())
                .returns("no cover", FunctionFailure::message)
                .returns(List.of("declined"), FunctionFailure::types);
    }

    /* Release 0.5.0 reads the fields that it has written, and looks no further. */
    @Test
    void aRoundFollowsTheReleasedFields() {
        StepOutcome value = StepOutcome.of(new Payload("application/json", new byte[] {'4', '2'}));
        String released = "800000106170706c69636174696f6e2f6a736f6e023432";

        assertThat(HexFormat.of().formatHex(value.write(0))).isEqualTo("01009580" + released);
        assertThat(HexFormat.of().formatHex(value.write(7)))
                .isEqualTo("01009680" + released + "07");
    }
}
