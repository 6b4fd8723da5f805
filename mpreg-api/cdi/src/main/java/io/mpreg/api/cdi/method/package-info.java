/**
 * Bean methods that act as functions, subscribers, consumers and topic observers. Used by the
 * extension, not by applications. Start at {@link io.mpreg.api.cdi.method.ServedMethods}.
 */
@NullMarked
package io.mpreg.api.cdi.method;

import org.jspecify.annotations.NullMarked;
