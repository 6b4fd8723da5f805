/**
 * The registry on each member of a cluster: it follows a leader, knows whether it is current,
 * proposes changes, and founds or recovers a registry. {@code ClusterRegistry} assembles it. Start
 * at {@link io.mpreg.engine.registry.member.LeaderFollower}.
 */
@NullMarked
package io.mpreg.engine.registry.member;

import org.jspecify.annotations.NullMarked;
