package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.store.EntryAttributes;

/**
 * What was written.
 *
 * @param value the value
 * @param attributes how it is kept
 */
public record WriteContent(Payload value, EntryAttributes attributes) {}
