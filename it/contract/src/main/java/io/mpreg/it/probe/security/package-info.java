/**
 * Beans and servlets with security annotations. The contract tests deploy them beside a secured
 * node. Start at {@link io.mpreg.it.probe.security.GuardedBean}.
 */
@NullMarked
package io.mpreg.it.probe.security;

import org.jspecify.annotations.NullMarked;
