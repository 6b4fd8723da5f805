/**
 * Admission of requests: the caller, its permissions and the size limits. Every system checks its
 * requests here. Start at {@link io.mpreg.engine.gate.Gate}.
 */
@NullMarked
package io.mpreg.engine.gate;

import org.jspecify.annotations.NullMarked;
