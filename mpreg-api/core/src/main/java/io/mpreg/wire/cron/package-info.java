/**
 * Cron expressions and their due times. Applications check them at deployment, and the node follows
 * them. Start at {@link io.mpreg.wire.cron.Cron}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.cron;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
