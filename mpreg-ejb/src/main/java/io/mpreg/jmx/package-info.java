/**
 * The node's use of the JVM's MBean server: it learns there where the server listens, when it stops
 * and which applications it has, and shows its metrics. The beans start these parts. Start at
 * {@link io.mpreg.jmx.EndpointWatch}.
 */
@NullMarked
package io.mpreg.jmx;

import org.jspecify.annotations.NullMarked;
