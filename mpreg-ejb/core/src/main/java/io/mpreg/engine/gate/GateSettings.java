package io.mpreg.engine.gate;

import static io.mpreg.engine.SettingRanges.atLeast;

import io.mpreg.engine.topic.TopicBounds;

/**
 * The limits of the gate.
 *
 * @param maxPayload {@code mpreg.transport.max-payload}: the largest message payload, argument or
 *     value. Larger ones fail with {@code MPREG-1413}. A smaller {@code max-frame} lowers the
 *     default.
 * @param access the permissions
 * @param topics the limits of topics
 */
public record GateSettings(int maxPayload, AccessSettings access, TopicBounds topics) {

    public GateSettings {
        atLeast("maxPayload", maxPayload, 1);
    }

    public static GateSettings defaults() {
        return new GateSettings(16 << 20, AccessSettings.defaults(), TopicBounds.WIDEST);
    }
}
