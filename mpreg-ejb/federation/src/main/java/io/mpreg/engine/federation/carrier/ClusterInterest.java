package io.mpreg.engine.federation.carrier;

import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.Reach;

/** Another cluster as a receiver in the router, so that policies and statistics include it. */
record ClusterInterest(Reach reach) implements Interest {

    @Override
    public InterestKind kind() {
        return InterestKind.FEDERATION_RULE;
    }

    @Override
    public String id() {
        return reach.cluster();
    }
}
