/**
 * The commands of locks, counters and schedules. {@code Main} lists them; start at {@link
 * io.mpreg.cli.coordination.LockCommands}.
 */
@NullMarked
package io.mpreg.cli.coordination;

import org.jspecify.annotations.NullMarked;
