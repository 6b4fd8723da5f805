package io.mpreg.client.schedule;

import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.Request;
import io.mpreg.wire.schedule.ScheduleForms;
import java.util.concurrent.CompletionStage;

/** The receivers of a running application, which are declared again on each new link. */
record ReceiverDeclaration(ScheduleForms.Running receivers, Connection connection)
        implements Restorable {

    @Override
    public CompletionStage<?> restore() {
        return connection.requestEarly(Request.of(ScheduleForms.RECEIVERS, receivers));
    }

    @Override
    public String name() {
        return "the list of durable receivers";
    }
}
