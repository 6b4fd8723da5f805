/**
 * Completes the annotations of an application before anything reads them: placeholders, overrides
 * and the functions of providers.
 */
@NullMarked
package io.mpreg.api.cdi.rewrite;

import org.jspecify.annotations.NullMarked;
