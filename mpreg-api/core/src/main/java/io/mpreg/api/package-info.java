/**
 * The client, value types and errors of MPREG. Applications use this package and its subpackages,
 * which stay compatible between minor versions, except the internal ones, which are marked. Start
 * at {@link io.mpreg.api.MpregClient}.
 */
@NullMarked
package io.mpreg.api;

import org.jspecify.annotations.NullMarked;
