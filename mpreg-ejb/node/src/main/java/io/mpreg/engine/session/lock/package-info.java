/**
 * The operations of locks and counters. The table of operations uses it. Start at {@link
 * io.mpreg.engine.session.lock.LockOperations}.
 */
@NullMarked
package io.mpreg.engine.session.lock;

import org.jspecify.annotations.NullMarked;
