package io.mpreg.engine.rpc;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.util.introspection.FieldSupport;

/** The private counters of an engine, for leak checks. */
public final class RpcProbe {

    private RpcProbe() {}

    public static int openRequests(RpcEngine engine) {
        return FieldSupport.EXTRACTION.fieldValue("requests.open", Map.class, engine).size();
    }

    public static int awaitedEvents(RpcEngine engine) {
        return FieldSupport.EXTRACTION
                .fieldValue("waits.waiting", AtomicInteger.class, engine)
                .get();
    }
}
