/**
 * The interface of a node, the registry and bridge in which clients find it, and the parts that all
 * clients share. Used by the node and by integrators, not by applications. Start at {@link
 * io.mpreg.api.spi.MpregNode}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.spi;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
