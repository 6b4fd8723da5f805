/**
 * Cron expressions and their due times. Applications check them at deployment, and the node follows
 * them. Start at {@link io.mpreg.wire.cron.Cron}.
 */
@NullMarked
package io.mpreg.wire.cron;

import org.jspecify.annotations.NullMarked;
