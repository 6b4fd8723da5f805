/**
 * The mapping between Java objects and JSON trees, by reflection. The plain codec uses it for every
 * value and the JSON-B codec for those that JSON-B cannot convert; applications do not use it.
 * Start at {@link io.mpreg.api.codec.mapping.ClassModel}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.codec.mapping;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
