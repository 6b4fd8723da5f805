/**
 * The conversion of keys and values to a region's keys and payloads, and back. Caches use it for
 * every operation. Start at {@link io.mpreg.jcache.codec.EntryCodec}.
 */
@NullMarked
package io.mpreg.jcache.codec;

import org.jspecify.annotations.NullMarked;
