/**
 * The reads and atomic changes of a cache's entries, with its loader, writer and expiry policy. The
 * cache's methods are short functions over it. Start at {@link io.mpreg.jcache.entry.EntryUpdates}.
 */
@NullMarked
package io.mpreg.jcache.entry;

import org.jspecify.annotations.NullMarked;
