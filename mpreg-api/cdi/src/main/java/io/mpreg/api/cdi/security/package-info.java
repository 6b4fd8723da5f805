/**
 * The identity of callers in beans: security annotations, and the server's security context. Used
 * by annotated methods, the injected client and the node's endpoint, not by applications. Start at
 * {@link io.mpreg.api.cdi.security.MethodGuard}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.security;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
