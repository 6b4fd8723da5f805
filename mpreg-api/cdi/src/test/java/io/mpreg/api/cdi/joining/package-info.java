/** Tests of applications that join JTA transactions. */
@NullMarked
package io.mpreg.api.cdi.joining;

import org.jspecify.annotations.NullMarked;
