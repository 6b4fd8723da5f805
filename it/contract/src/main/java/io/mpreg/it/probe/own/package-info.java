/** The parts of an application that has MPREG in its own EAR. {@code OwnEarIT} deploys them. */
@NullMarked
package io.mpreg.it.probe.own;

import org.jspecify.annotations.NullMarked;
