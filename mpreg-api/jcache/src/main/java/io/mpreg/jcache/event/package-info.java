/**
 * The listeners of a cache. They get the cache's own changes from it, and all others from the node.
 * Start at {@link io.mpreg.jcache.event.CacheListeners}.
 */
@NullMarked
package io.mpreg.jcache.event;

import org.jspecify.annotations.NullMarked;
