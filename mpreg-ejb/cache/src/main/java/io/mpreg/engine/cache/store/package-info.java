/**
 * Entry storage with eviction and expiry. Each region owns one store. Start at {@link
 * io.mpreg.engine.cache.store.EntryStore}.
 */
@NullMarked
package io.mpreg.engine.cache.store;

import org.jspecify.annotations.NullMarked;
