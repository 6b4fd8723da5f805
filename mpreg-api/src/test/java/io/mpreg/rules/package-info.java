/** Architecture rules of the API jar. */
@NullMarked
package io.mpreg.rules;

import org.jspecify.annotations.NullMarked;
