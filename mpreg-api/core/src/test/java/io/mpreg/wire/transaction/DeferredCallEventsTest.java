package io.mpreg.wire.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.transaction.DeferredOperation;
import org.junit.jupiter.api.Test;

/** A call in a transaction means what the same fields mean in {@code rpc.submit}. */
class DeferredCallEventsTest {

    private static EventDependency event(String fields) {
        String request =
                "{'commands':[{'name':'one','function':'f','after':[{'dependency':'paid',"
                        + "'type':'PUBSUB_MESSAGE','pattern':'paid.*',"
                        + fields
                        + "}]}]}";
        DeferredOperation.Call call =
                new DeferredOperation.Call(
                        Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV"),
                        "later",
                        Payload.json(request.replace('\'', '"')));
        return DeferredCall.request(call).commands().get(0).after().get(0);
    }

    @Test
    void aDefaultMakesTheEventOptional() {
        assertThat(event("'default':1").required()).isFalse();
    }

    @Test
    void aMissingStrategyFollowsFromTheOtherFields() {
        assertThat(event("'batch':{'count':2}").strategy())
                .isEqualTo(EventDependency.Strategy.BATCH);
        assertThat(event("'delayMs':5").strategy()).isEqualTo(EventDependency.Strategy.DELAYED);
    }
}
