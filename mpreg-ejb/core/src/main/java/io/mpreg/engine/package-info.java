/**
 * The engine: all of a node that needs no container. Its parts are the subpackages; start at {@code
 * io.mpreg.engine.node}. This package has only the range checks that their settings share.
 */
@NullMarked
package io.mpreg.engine;

import org.jspecify.annotations.NullMarked;
