/**
 * The check {@code jms-kill}: servers die in the two-phase commit of a message-driven bean. Start
 * with {@link io.mpreg.faults.xa.JmsKillWorkload}; {@code CommitTrap} places the kills.
 */
@NullMarked
package io.mpreg.faults.xa;

import org.jspecify.annotations.NullMarked;
