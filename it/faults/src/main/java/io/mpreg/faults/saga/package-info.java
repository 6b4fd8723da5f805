/**
 * The check {@code sagas}: scripted sagas through faults of the rig and redeployments of their
 * application. Start at {@link io.mpreg.faults.saga.SagasWorkload}.
 */
@NullMarked
package io.mpreg.faults.saga;

import org.jspecify.annotations.NullMarked;
