package io.mpreg.api.cache;

import io.mpreg.api.Value;

/**
 * The value of an entry with its metadata.
 *
 * @since 0.1
 */
public record CacheEntry(Value value, EntryMetadata metadata) {}
