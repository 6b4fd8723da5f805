/**
 * The ports, settings and values of the cluster. The systems and the adapter to the network use
 * them. Start at {@link io.mpreg.engine.cluster.spi.Group}.
 */
@NullMarked
package io.mpreg.engine.cluster.spi;

import org.jspecify.annotations.NullMarked;
