package io.mpreg.engine.cluster.spi;

import java.util.Optional;

/**
 * The test of a peer's release, and of its turn in a pair. A group has no link to a peer that fails
 * it.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface ReleaseCheck {
    ReleaseCheck NONE =
            new ReleaseCheck() {
                @Override
                public ReleaseLevel level() {
                    return ReleaseLevel.PREVIOUS;
                }

                @Override
                public Optional<String> refusal(String node, Claim claim) {
                    return Optional.empty();
                }
            };

    /**
     * A peer's release, and the level that it had at its last handshake.
     *
     * @param exact false if the release may be an older one
     */
    record Claim(ReleaseLevel release, ReleaseLevel level, boolean exact) {}

    /** Returns the level that this node tells its peers. */
    ReleaseLevel level();

    /** Returns the vote whose greetings the group exchanges at each handshake, before the test. */
    default Witness witness() {
        return Witness.NONE;
    }

    /**
     * Returns the cause and the remedy if a proven peer must stay out. The group asks at each
     * handshake, and at least once a second for each peer that it has admitted.
     */
    Optional<String> refusal(String node, Claim claim);
}
