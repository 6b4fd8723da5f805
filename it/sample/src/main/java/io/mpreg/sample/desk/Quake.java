package io.mpreg.sample.desk;

import io.mpreg.api.Ulid;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * An earthquake as reported by a seismic network.
 *
 * @param id the network's id of the event
 * @param network the network, such as {@code ci} for Southern California
 * @param magnitude the magnitude
 * @param place a description of the location
 * @param time milliseconds since 1970
 * @param latitude degrees, north positive
 * @param longitude degrees, east positive
 * @param depthKm depth below the surface, in kilometres
 */
public record Quake(
        String id,
        String network,
        double magnitude,
        String place,
        long time,
        double latitude,
        double longitude,
        double depthKm) {

    /** Returns the topic on which this earthquake is published. */
    public String topic() {
        return "quake." + network + "." + MagnitudeClass.of(magnitude).label();
    }

    /** Returns the id of its message, which is the same on every node. */
    Ulid messageId() {
        return new Ulid(
                time << 16,
                UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits());
    }
}
