/**
 * The reader of MicroProfile Config. Used by the extension, the adapters and the node, not by
 * applications.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.config;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
