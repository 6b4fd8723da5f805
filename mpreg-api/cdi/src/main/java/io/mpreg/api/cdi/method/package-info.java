/**
 * Bean methods that act as functions, subscribers, consumers and topic observers. Used by the
 * extension, not by applications. Start at {@link io.mpreg.api.cdi.method.ServedMethods}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.method;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
