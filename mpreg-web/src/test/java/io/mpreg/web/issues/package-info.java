/** Regression tests of the web module. */
@NullMarked
package io.mpreg.web.issues;

import org.jspecify.annotations.NullMarked;
