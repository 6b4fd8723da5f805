/** Regression tests for faults of the CDI integration. */
@NullMarked
package io.mpreg.api.cdi.issues;

import org.jspecify.annotations.NullMarked;
