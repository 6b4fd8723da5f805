/** The injected senders. */
@NullMarked
package io.mpreg.api.cdi.sender;

import org.jspecify.annotations.NullMarked;
