/** The part of the application that uses an embedded node of Infinispan. */
@NullMarked
package io.mpreg.bench.beans.app.infinispan;

import org.jspecify.annotations.NullMarked;
