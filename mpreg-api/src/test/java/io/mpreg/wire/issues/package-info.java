/** Regression tests of encoding, decoding and conversion. */
@NullMarked
package io.mpreg.wire.issues;

import org.jspecify.annotations.NullMarked;
