/**
 * The engine's group on JGroups: views, failure detection, merging and reliable delivery over the
 * mesh. No other package refers to JGroups, so a node that is alone never loads it. Start at {@link
 * io.mpreg.network.fabric.jgroups.ChannelGroup}.
 */
@NullMarked
package io.mpreg.network.fabric.jgroups;

import org.jspecify.annotations.NullMarked;
