/**
 * The order among those who change one key: a lock in this JVM, and a line in the region for all
 * nodes. Changes use it so that none starves and a writer is called once; their atomicity does not
 * depend on it. Start at {@link io.mpreg.jcache.turn.Turns}.
 */
@NullMarked
package io.mpreg.jcache.turn;

import org.jspecify.annotations.NullMarked;
