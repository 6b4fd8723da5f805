/**
 * The input and output of commands: tables, JSON, questions and failures. Start at {@link
 * io.mpreg.cli.terminal.Terminal}.
 */
@NullMarked
package io.mpreg.cli.terminal;

import org.jspecify.annotations.NullMarked;
