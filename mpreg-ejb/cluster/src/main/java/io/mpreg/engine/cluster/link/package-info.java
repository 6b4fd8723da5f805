/**
 * The links to the other members: bounded lanes and batches. The cluster and its catalog send
 * through them. Start at {@link io.mpreg.engine.cluster.link.MemberLinks}.
 */
@NullMarked
package io.mpreg.engine.cluster.link;

import org.jspecify.annotations.NullMarked;
