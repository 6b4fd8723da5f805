/**
 * The correlation id, trace context and carried values of a thread, below the API types that show
 * them. {@code Correlation} and {@code TraceContext} use it. Start at {@link
 * io.mpreg.wire.trace.ThreadScope}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.trace;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
