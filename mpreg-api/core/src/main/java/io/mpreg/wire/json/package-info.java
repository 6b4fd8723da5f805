/**
 * JSON as a tree of JDK values, read from and written to UTF-8. Client and node use it;
 * applications do not. Start at {@link io.mpreg.wire.json.Json}.
 */
@NullMarked
package io.mpreg.wire.json;

import org.jspecify.annotations.NullMarked;
