/**
 * Validation of annotated methods while the container starts. Used by the packages that read
 * annotations, not by applications. Start at {@link io.mpreg.api.cdi.definition.MethodSignature}.
 */
@NullMarked
package io.mpreg.api.cdi.definition;

import org.jspecify.annotations.NullMarked;
