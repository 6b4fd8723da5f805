/**
 * Locks and counters, which the registry's leader decides. The node uses it. Start at {@link
 * io.mpreg.engine.lock.LockEngine}.
 */
@NullMarked
package io.mpreg.engine.lock;

import org.jspecify.annotations.NullMarked;
