package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.store.EntryAttributes;

/** The value and attributes of a replicated write. */
public record WriteContent(Payload value, EntryAttributes attributes) {}
