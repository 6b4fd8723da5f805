/**
 * The calls of bean methods from threads that the container has not prepared. Used by the annotated
 * methods, not by applications. Start at {@link io.mpreg.api.cdi.bean.BeanInvoker}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.bean;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
