/**
 * The commands of permission rules, and of the limits and blocks of users. {@code Main} lists them;
 * start at {@link io.mpreg.cli.access.RuleCommands}.
 */
@NullMarked
package io.mpreg.cli.access;

import org.jspecify.annotations.NullMarked;
