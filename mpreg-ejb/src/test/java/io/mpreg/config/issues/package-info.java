/** A test per bug that was found and mended in the configuration. */
@NullMarked
package io.mpreg.config.issues;

import org.jspecify.annotations.NullMarked;
