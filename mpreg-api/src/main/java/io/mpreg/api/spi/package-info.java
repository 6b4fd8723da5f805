/**
 * The interface of a node, and the registry and bridge in which clients find it. Used by the node
 * and by integrators, not by applications. Start at {@link io.mpreg.api.spi.MpregNode}.
 */
@NullMarked
package io.mpreg.api.spi;

import org.jspecify.annotations.NullMarked;
