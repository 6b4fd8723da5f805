package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.wire.trace.CarriedValues;
import java.util.Map;

/** The parameter {@code with}: the carried values that a listed item must have. */
final class WantedValues {

    static final String PARAMETER = "with";

    private WantedValues() {}

    static Map<String, String> of(Inquiry in) {
        return CarriedValues.typed(PARAMETER, in.given().texts(PARAMETER));
    }

    /** Refuses a search for values while a queue's holder may be of 0.5.0, and would list all. */
    static void requireHeeded(Inquiry in) {
        if (!of(in).isEmpty()) {
            in.node()
                    .cluster()
                    .map(Cluster::releaseGate)
                    .ifPresent(
                            gate -> gate.require(ReleaseLevel.V0_6, "a search by carried values"));
        }
    }
}
