/**
 * Completes the annotations of an application before anything reads them: placeholders, overrides
 * and the functions of providers.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.rewrite;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
