/**
 * The files of a WAR, EAR or EJB jar, read without loading a class, for {@code jms configure}.
 * Start at {@link io.mpreg.cli.jms.archive.Application}.
 */
@NullMarked
package io.mpreg.cli.jms.archive;

import org.jspecify.annotations.NullMarked;
