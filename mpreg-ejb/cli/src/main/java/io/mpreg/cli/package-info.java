/**
 * The command line {@code mpreg}, for operators and scripts. Start at {@link io.mpreg.cli.Main}.
 */
@NullMarked
package io.mpreg.cli;

import org.jspecify.annotations.NullMarked;
