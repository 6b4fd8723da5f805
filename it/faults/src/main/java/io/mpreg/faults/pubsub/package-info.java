/** The check {@code replay-seam}, whose subscriber leaves and returns under load. */
@NullMarked
package io.mpreg.faults.pubsub;

import org.jspecify.annotations.NullMarked;
