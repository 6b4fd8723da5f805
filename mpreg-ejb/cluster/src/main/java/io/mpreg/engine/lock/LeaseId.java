package io.mpreg.engine.lock;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/**
 * The identity of one request for a lock, and of its lease. Whoever knows it can renew and release
 * the lease, so no listing shows it.
 */
record LeaseId(String lock, long high, long low) {

    private static final int DIGITS = 16;

    static LeaseId random(String lock) {
        UUID secret = UUID.randomUUID();
        return new LeaseId(lock, secret.getMostSignificantBits(), secret.getLeastSignificantBits());
    }

    /** Reads the text of a lease; empty if no node has written it. */
    static Optional<LeaseId> parse(String text) {
        if (text.length() <= 2 * DIGITS + 1
                || text.charAt(2 * DIGITS) != ':'
                || !text.chars().limit(2 * DIGITS).allMatch(HexFormat::isHexDigit)) {
            return Optional.empty();
        }
        return Optional.of(
                new LeaseId(
                        text.substring(2 * DIGITS + 1),
                        HexFormat.fromHexDigitsToLong(text, 0, DIGITS),
                        HexFormat.fromHexDigitsToLong(text, DIGITS, 2 * DIGITS)));
    }

    /** Returns the text that a client gets. */
    String text() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low) + ":" + lock;
    }

    void write(BinaryWriter out) {
        out.text(lock).fixed(high).fixed(low);
    }

    static LeaseId read(BinaryReader in) {
        return new LeaseId(in.text(), in.fixed(), in.fixed());
    }
}
