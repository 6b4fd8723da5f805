/**
 * The speed-up of the lint, which {@code .ci/run} loads into Maven. Start at {@link
 * io.mpreg.it.lint.SharedPluginLoader}.
 */
@NullMarked
package io.mpreg.it.lint;

import org.jspecify.annotations.NullMarked;
