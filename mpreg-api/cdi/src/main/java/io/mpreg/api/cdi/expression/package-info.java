/**
 * Texts with the values of parameters and their properties: cache keys, topics and the names of
 * locks.
 */
@NullMarked
package io.mpreg.api.cdi.expression;

import org.jspecify.annotations.NullMarked;
