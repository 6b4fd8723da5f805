/**
 * Validation of annotated methods while the container starts. Used by the packages that read
 * annotations, not by applications. Start at {@link io.mpreg.api.cdi.definition.MethodSignature}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.definition;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
