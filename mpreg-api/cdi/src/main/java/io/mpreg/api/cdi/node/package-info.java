/**
 * The attachment of an application to its node, and registrations that follow a replaced node. Used
 * by the injected client, annotated methods and cache interceptors, not by applications. Start at
 * {@link io.mpreg.api.cdi.node.NodeTracker}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
