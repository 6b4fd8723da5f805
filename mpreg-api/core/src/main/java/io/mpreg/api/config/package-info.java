/**
 * The reader of MicroProfile Config. Used by the extension, the adapters and the node, not by
 * applications.
 */
@NullMarked
package io.mpreg.api.config;

import org.jspecify.annotations.NullMarked;
