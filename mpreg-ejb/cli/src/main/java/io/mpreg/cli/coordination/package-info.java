/**
 * The commands of locks, counters, schedules and branches. {@code Main} lists them; start at {@link
 * io.mpreg.cli.coordination.LockCommands}.
 */
@NullMarked
package io.mpreg.cli.coordination;

import org.jspecify.annotations.NullMarked;
