/**
 * Data structures and atomic operations on JSON values, independent of any region. Cache operations
 * apply them under the lock of a key. Start at {@link io.mpreg.engine.cache.structure.Structure}.
 */
@NullMarked
package io.mpreg.engine.cache.structure;

import org.jspecify.annotations.NullMarked;
