package io.mpreg.api.cache;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The metadata of an entry.
 *
 * @param version increases with every write of the key, not always by one
 * @param createdAt the time of the write
 * @param hits the number of reads
 * @param timeLeft the time until the entry expires, if it does
 * @param tags the tags that can invalidate the entry
 * @param cost the time it took to compute the value
 * @since 0.1
 */
public record EntryMetadata(
        long version,
        Instant createdAt,
        long hits,
        Optional<Duration> timeLeft,
        Set<String> tags,
        Duration cost) {}
