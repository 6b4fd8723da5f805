/**
 * Locks with at most one holder in the cluster, and leadership. Applications use it. Start at
 * {@link io.mpreg.api.lock.LockClient}.
 */
@NullMarked
package io.mpreg.api.lock;

import org.jspecify.annotations.NullMarked;
