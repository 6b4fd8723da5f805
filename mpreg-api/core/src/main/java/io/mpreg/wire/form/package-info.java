/**
 * Forms, which map records to named JSON fields, and the operations of the protocol that are made
 * of them. Client and node share each declaration; applications use none. Start at {@link
 * io.mpreg.wire.form.Form}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.form;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
