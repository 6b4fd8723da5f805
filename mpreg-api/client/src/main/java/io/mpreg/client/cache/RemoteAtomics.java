package io.mpreg.client.cache;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureResult;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.cache.AtomicForms;
import io.mpreg.wire.cache.AtomicForms.Returned;
import io.mpreg.wire.cache.Correlated;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The atomic and data structure operations of a region over a connection. */
record RemoteAtomics(String region, Connection connection, ValueCodec codec) {

    AtomicResult atomic(
            String key,
            AtomicOperation operation,
            @Nullable Object expected,
            @Nullable Object value,
            Returned returned,
            Optional<Duration> timeToLive) {
        AtomicForms.Atomic request =
                new AtomicForms.Atomic(
                        key,
                        operation,
                        Optional.ofNullable(expected).map(codec::encode),
                        Optional.ofNullable(value).map(codec::encode),
                        Optional.of(returned),
                        timeToLive);
        AtomicForms.Outcome outcome = call(AtomicForms.ATOMIC, request, timeToLive.isPresent());
        return new AtomicResult(
                outcome.success(),
                new Value(outcome.oldValue().orElse(Payload.NULL), codec),
                new Value(outcome.newValue().orElse(Payload.NULL), codec),
                outcome.reason());
    }

    /** Sends a change, and returns the wait for its result. */
    Supplier<ChangeResult> begin(String key, EntryChange change) {
        AtomicForms.Change request =
                new AtomicForms.Change(
                        key,
                        change.action(),
                        operand(change.value(), change.action() == EntryChange.Action.PUT),
                        Optional.of(change.condition()),
                        operand(
                                change.expected(),
                                change.condition() == EntryChange.Condition.EQUAL),
                        change.createdLifetime(),
                        change.updatedLifetime(),
                        change.renews());
        var reply = connection.begin(AtomicForms.APPLY, InRegion.of(region, request));
        return () -> {
            AtomicForms.ChangeOutcome outcome = reply.get().reply();
            return new ChangeResult(
                    outcome.applied(), outcome.oldValue().map(found -> new Value(found, codec)));
        };
    }

    private Optional<Payload> operand(@Nullable Object value, boolean needed) {
        return needed || value != null ? Optional.of(codec.encode(value)) : Optional.empty();
    }

    StructureResult structure(AtomicForms.Structure request) {
        AtomicForms.StructureOutcome outcome =
                call(AtomicForms.STRUCTURE, request, request.timeToLive().isPresent());
        return new StructureResult(new Value(outcome.result(), codec), outcome.size());
    }

    /** Keeps a rule for atomic operations from a node that would ignore it. */
    void check(RegionSpec spec) {
        if (spec.withoutMajority() != RegionSpec.WithoutMajority.AUTO) {
            requireFeature("withoutMajority");
        }
    }

    private <Q, R> R call(
            Operation<InRegion<Q>, Correlated<R>> operation, Q request, boolean hasLifetime) {
        if (!hasLifetime) {
            return connection.call(operation, InRegion.of(region, request)).reply();
        }
        requireFeature("ttlMs");
        // The next link may lead to another node.
        Request checked =
                Request.of(operation, InRegion.of(region, request)).onLink(connection.epoch());
        return operation.reply().read(connection.await(checked)).reply();
    }

    private void requireFeature(String field) {
        if (!new FeatureProbe(connection, Feature.ATOMICS).isOffered()) {
            throw MpregRequestException.field(
                    field,
                    "the node is too old for this option, so nothing was done to region '"
                            + region
                            + "'; upgrade the node");
        }
    }
}
