/**
 * The standard's cache over a region. Managers create it. Start at {@link
 * io.mpreg.jcache.cache.MpregJCache}.
 */
@NullMarked
package io.mpreg.jcache.cache;

import org.jspecify.annotations.NullMarked;
