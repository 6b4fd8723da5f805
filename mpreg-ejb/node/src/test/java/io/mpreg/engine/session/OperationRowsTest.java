package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

class OperationRowsTest {

    @Test
    void aNameHasOnlyOneRow() {
        OperationRows<OperationContext> rows = OperationRows.into(new HashMap<>());
        rows.addOwn("ping", (context, fields, answer) -> answer.ok());

        assertThatThrownBy(() -> rows.addOwn("ping", (context, fields, answer) -> answer.ok()))
                .hasMessageContaining("twice");
    }
}
