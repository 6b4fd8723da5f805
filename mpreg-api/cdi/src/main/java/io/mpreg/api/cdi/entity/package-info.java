/**
 * The ids that JPA generates for entities after they were sent. The application's transactions use
 * it, and it needs no class of JPA. Start at {@link io.mpreg.api.cdi.entity.PayloadTemplate}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.entity;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
