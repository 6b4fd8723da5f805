/**
 * The commands, one class for each noun. {@code Main} lists them; start at {@link
 * io.mpreg.cli.command.BaseCommand}.
 */
@NullMarked
package io.mpreg.cli.command;

import org.jspecify.annotations.NullMarked;
