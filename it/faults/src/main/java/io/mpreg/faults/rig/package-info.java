/**
 * The fault rig: real servers behind proxies, which are started, stopped, killed, paused, wiped and
 * cut one by one. The checks of clusters and federations use it. Start at {@link
 * io.mpreg.faults.rig.Rig}.
 */
@NullMarked
package io.mpreg.faults.rig;

import org.jspecify.annotations.NullMarked;
