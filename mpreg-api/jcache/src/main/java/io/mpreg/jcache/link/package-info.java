/**
 * The way from a manager to its node, and from a cache to its region. Caches ask it for a client
 * before each operation. Start at {@link io.mpreg.jcache.link.RegionLink}.
 */
@NullMarked
package io.mpreg.jcache.link;

import org.jspecify.annotations.NullMarked;
