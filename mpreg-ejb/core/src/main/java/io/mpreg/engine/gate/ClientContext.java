package io.mpreg.engine.gate;

import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.engine.traffic.TrafficMeter;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The caller for which a system's client acts, with the services that the client needs.
 *
 * @param caller the identity behind the requests
 * @param codec converts the caller's values
 * @param gate checks the requests
 * @param callbacks runs the caller's listeners and functions
 * @param permissions decides what the caller may do
 * @param traffic counts what the caller does
 */
public record ClientContext(
        Caller caller,
        ValueCodec codec,
        Gate gate,
        Executor callbacks,
        Permissions permissions,
        TrafficMeter traffic) {

    public ClientContext {
        Objects.requireNonNull(caller, "caller");
        Objects.requireNonNull(codec, "codec");
        Objects.requireNonNull(gate, "gate");
        Objects.requireNonNull(callbacks, "callbacks");
    }

    /** Creates a context whose traffic is not counted. */
    public ClientContext(
            Caller caller,
            ValueCodec codec,
            Gate gate,
            Executor callbacks,
            Permissions permissions) {
        this(caller, codec, gate, callbacks, permissions, TrafficMeter.NONE);
    }

    /** Creates a context with the permissions that the gate gives the caller. */
    public ClientContext(Caller caller, ValueCodec codec, Gate gate, Executor callbacks) {
        this(caller, codec, gate, callbacks, gate.permissions(caller));
    }

    /** Returns a context with these services for another caller, with that one's permissions. */
    public ClientContext forCaller(Caller other) {
        return new ClientContext(other, codec, gate, callbacks);
    }

    /** Returns this context with a meter. */
    public ClientContext countedBy(TrafficMeter meter) {
        return new ClientContext(caller, codec, gate, callbacks, permissions, meter);
    }

    /** Encodes a value and checks the payload limit. */
    public Payload encode(@Nullable Object value) {
        Payload payload = codec.encode(value);
        gate.admitPayload(payload);
        return payload;
    }

    /** Encodes a value like {@link #encode}, and counts its bytes as the caller's traffic. */
    public Payload encodeCounted(@Nullable Object value) {
        Payload payload = encode(value);
        traffic.payloadIn(payload.weight());
        return payload;
    }
}
