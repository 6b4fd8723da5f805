package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.form.Operation;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OperationRowsTest {

    private final SessionNode node = new SessionNode();

    @AfterEach
    void close() {
        node.close();
    }

    private <Q, R> CompletableFuture<R> call(Caller caller, Operation<Q, R> operation, Q request) {
        CompletableFuture<R> reply =
                node.sessions.call(node.sessions.client(caller), operation, request);
        node.settle();
        assertThat(reply).isDone();
        return reply;
    }

    @Test
    void aRowIsCalledWithTypedValuesAndWithoutASession() {
        Caller caller = Caller.local("test");
        var put = new EntryForms.Put("k", Payload.NULL, Optional.empty(), PutOptions.NONE);

        assertThat(call(caller, EntryForms.PUT, InRegion.of("r", put)).join().reply().stored())
                .isTrue();
        assertThat(call(caller, EntryForms.REMOVE, InRegion.of("r", "k")).join().reply()).isTrue();
        assertThat(node.openSessions()).isZero();
    }

    @Test
    void aNameHasOnlyOneRow() {
        OperationRows<OperationContext> rows = OperationRows.into(new HashMap<>());
        rows.addOwn("ping", (context, fields, answer) -> answer.ok());

        assertThatThrownBy(() -> rows.addOwn("ping", (context, fields, answer) -> answer.ok()))
                .hasMessageContaining("twice");
    }
}
