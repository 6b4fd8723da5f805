/**
 * The locked method of the manual, with its entity. The contract tests deploy it. Start at {@link
 * io.mpreg.it.probe.depot.Depot}.
 */
@NullMarked
package io.mpreg.it.probe.depot;

import org.jspecify.annotations.NullMarked;
