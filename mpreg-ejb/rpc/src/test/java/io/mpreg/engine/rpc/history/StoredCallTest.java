package io.mpreg.engine.rpc.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.rpc.run.RequestIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The queue of durable requests stores these bytes, so they never change. */
class StoredCallTest {
    @Test
    void aPublicationKeepsItsBytes() {
        Caller caller = new Caller("a", "u", Set.of("r"), Caller.Origin.REMOTE);
        ResultPublication to =
                new ResultPublication(
                        "t",
                        Guarantee.EXACTLY_ONCE,
                        new Ulid(0, 1),
                        caller,
                        new Headers(Map.of("k", "v")));
        StoredCall call =
                StoredCall.of(
                        RpcRequest.of(List.of(Command.of("c", "f"))),
                        new RequestIdentity("id", "co", "u", true),
                        new ClientContext(
                                caller,
                                Codecs.plain(),
                                new Gate(GateSettings.defaults()),
                                Runnable::run),
                        5,
                        Optional.empty(),
                        Optional.of(to));
        assertThat(call.payload().text().replace('"', '\''))
                .endsWith(
                        "'publish':{'topic':'t','guarantee':'EXACTLY_ONCE','messageId':'00000000000000000000000001','caller':{'application':'a','principal':'u','roles':['r'],'origin':'REMOTE'},'headers':{'k':'v'}}}");
        assertThat(call.publication()).contains(to);
    }
}
