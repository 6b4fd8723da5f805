/**
 * A node's copy of the registry, with its provisional definitions and its journal. Every node has
 * one. Start at {@link io.mpreg.engine.registry.local.LocalRegistry}.
 */
@NullMarked
package io.mpreg.engine.registry.local;

import org.jspecify.annotations.NullMarked;
