/**
 * The bean that {@code jms-kill} packs into an application. It runs in the server, and knows
 * neither MPREG nor the kills.
 */
@NullMarked
package io.mpreg.faults.xa.probe;

import org.jspecify.annotations.NullMarked;
