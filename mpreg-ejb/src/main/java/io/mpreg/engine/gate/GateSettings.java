package io.mpreg.engine.gate;

/**
 * The limits of the gate.
 *
 * @param maxPayload the maximum payload size in bytes
 * @param access the permissions
 */
public record GateSettings(int maxPayload, AccessSettings access) {

    public GateSettings {
        if (maxPayload < 1) {
            throw new IllegalArgumentException("maxPayload must be at least 1, was " + maxPayload);
        }
    }

    /** Creates the settings of an open node without rules. */
    public GateSettings(int maxPayload) {
        this(maxPayload, AccessSettings.defaults());
    }

    public static GateSettings defaults() {
        return new GateSettings(16 << 20);
    }
}
