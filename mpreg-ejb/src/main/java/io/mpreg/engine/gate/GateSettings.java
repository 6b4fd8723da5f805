package io.mpreg.engine.gate;

/**
 * The limits of the gate.
 *
 * @param maxPayload the maximum payload size in bytes
 */
public record GateSettings(int maxPayload) {

    public GateSettings {
        if (maxPayload < 1) {
            throw new IllegalArgumentException("maxPayload must be at least 1, was " + maxPayload);
        }
    }

    public static GateSettings defaults() {
        return new GateSettings(16 << 20);
    }
}
