/** A fake node and configuration for the tests of the CDI integration. */
@NullMarked
package io.mpreg.api.cdi.fake;

import org.jspecify.annotations.NullMarked;
