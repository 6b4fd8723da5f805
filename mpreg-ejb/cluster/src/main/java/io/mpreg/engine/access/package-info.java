/**
 * The permission rules, rate limits and blocks that administrators store in the registry. REST
 * changes them through this package, which puts them in force in the gate of every node. Start at
 * {@link io.mpreg.engine.access.AccessRules}.
 */
@NullMarked
package io.mpreg.engine.access;

import org.jspecify.annotations.NullMarked;
