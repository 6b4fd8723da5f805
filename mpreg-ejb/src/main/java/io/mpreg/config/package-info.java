/**
 * The configuration of a node, read from MicroProfile Config. The node bean reads it once at the
 * start. Start at {@link NodeConfiguration}.
 */
@NullMarked
package io.mpreg.config;

import org.jspecify.annotations.NullMarked;
