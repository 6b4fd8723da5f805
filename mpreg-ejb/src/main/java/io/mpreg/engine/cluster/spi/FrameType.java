package io.mpreg.engine.cluster.spi;

/**
 * A type of frame between members. A member skips types that it does not know, and ignores bytes
 * after the last field that it knows.
 *
 * @param code its number in the protocol: 1-15 cluster, 16-31 pub/sub, 32-47 RPC, 48-55 sessions,
 *     up to 255
 * @param name its name in log lines
 */
public record FrameType(int code, String name) {
    public FrameType {
        if (code < 1 || code > 255) {
            throw new IllegalArgumentException("code must be 1 to 255, was " + code);
        }
    }
}
