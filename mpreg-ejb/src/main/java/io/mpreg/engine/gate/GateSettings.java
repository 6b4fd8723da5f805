package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicBounds;

/**
 * The limits of the gate.
 *
 * @param maxPayload the maximum payload size in bytes
 * @param access the permissions
 * @param topics the limits of topics
 */
public record GateSettings(int maxPayload, AccessSettings access, TopicBounds topics) {

    public GateSettings {
        if (maxPayload < 1) {
            throw new IllegalArgumentException("maxPayload must be at least 1, was " + maxPayload);
        }
    }

    /** Creates settings that admit every valid topic. */
    public GateSettings(int maxPayload, AccessSettings access) {
        this(maxPayload, access, TopicBounds.WIDEST);
    }

    /** Creates the settings of an open node without rules. */
    public GateSettings(int maxPayload) {
        this(maxPayload, AccessSettings.defaults());
    }

    public static GateSettings defaults() {
        return new GateSettings(16 << 20);
    }
}
