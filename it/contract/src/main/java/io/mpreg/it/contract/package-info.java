/**
 * The contract that the built EAR must meet on every server, tested from outside. The Liberty and
 * WildFly modules run it. Start at {@link io.mpreg.it.contract.InjectionIT}.
 */
@NullMarked
package io.mpreg.it.contract;

import org.jspecify.annotations.NullMarked;
