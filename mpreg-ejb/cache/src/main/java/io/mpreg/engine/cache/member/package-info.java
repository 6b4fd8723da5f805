/**
 * The cache on the links of a cluster: the transport of peer messages, single flight, and agreement
 * on atomic operations. The cache's facade assembles it for a node that can have peers. Start at
 * {@link io.mpreg.engine.cache.member.MemberCache}.
 */
@NullMarked
package io.mpreg.engine.cache.member;

import org.jspecify.annotations.NullMarked;
