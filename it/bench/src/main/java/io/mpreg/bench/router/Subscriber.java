package io.mpreg.bench.router;

import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;

/** A subscriber registered in the router. */
record Subscriber(String id) implements Interest {

    @Override
    public InterestKind kind() {
        return InterestKind.SUBSCRIPTION;
    }
}
