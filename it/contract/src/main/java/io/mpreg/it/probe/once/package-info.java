/**
 * The beans and rules with which applications try locks, counters, leadership and schedules. The
 * contract tests deploy them. Start at {@link io.mpreg.it.probe.once.LockRules}.
 */
@NullMarked
package io.mpreg.it.probe.once;

import org.jspecify.annotations.NullMarked;
