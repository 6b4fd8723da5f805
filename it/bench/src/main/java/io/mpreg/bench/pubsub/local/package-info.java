/** Publications within one process, through MPREG and through its peers. */
@NullMarked
package io.mpreg.bench.pubsub.local;

import org.jspecify.annotations.NullMarked;
