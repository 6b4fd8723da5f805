package io.mpreg.engine.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A configurable interest that records its messages. */
final class StubInterest implements RouteReceiver {

    private final InterestKind kind;
    private final String id;
    private final Reach reach;
    final List<UnifiedMessage> received = new ArrayList<>();
    volatile Optional<String> disabled = Optional.empty();

    StubInterest(InterestKind kind, String id, Reach reach) {
        this.kind = kind;
        this.id = id;
        this.reach = reach;
    }

    static StubInterest here(InterestKind kind, String id) {
        return new StubInterest(kind, id, Reach.LOCAL);
    }

    @Override
    public InterestKind kind() {
        return kind;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Reach reach() {
        return reach;
    }

    @Override
    public Optional<String> disabled() {
        return disabled;
    }

    @Override
    public void accept(UnifiedMessage message) {
        received.add(message);
    }

    @Override
    public String toString() {
        return id;
    }
}
