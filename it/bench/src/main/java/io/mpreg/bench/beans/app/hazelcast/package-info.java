/** The part of the application that uses an embedded member of Hazelcast. */
@NullMarked
package io.mpreg.bench.beans.app.hazelcast;

import org.jspecify.annotations.NullMarked;
