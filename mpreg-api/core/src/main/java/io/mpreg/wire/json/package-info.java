/**
 * JSON as a tree of JDK values, read from and written to UTF-8. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.json.Json}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.json;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
