/**
 * The command {@code jms configure}. {@code Main} lists it; start at {@link
 * io.mpreg.cli.jms.ConfigureCommand}, which passes an application through the packages {@code
 * archive}, {@code declaration}, {@code wiring} and {@code server}.
 */
@NullMarked
package io.mpreg.cli.jms;

import org.jspecify.annotations.NullMarked;
