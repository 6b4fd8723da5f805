/** The injected senders. */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.sender;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
