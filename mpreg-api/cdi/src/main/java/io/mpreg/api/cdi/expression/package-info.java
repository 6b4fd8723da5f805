/**
 * Texts with the values of parameters and their properties: cache keys, topics and the names of
 * locks.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.expression;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
