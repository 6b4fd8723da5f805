/**
 * Escaping of untrusted text for the log. Every system uses it to log ids, names, headers and
 * failures that a client influenced. Start at {@link io.mpreg.engine.log.LogText}.
 */
@NullMarked
package io.mpreg.engine.log;

import org.jspecify.annotations.NullMarked;
