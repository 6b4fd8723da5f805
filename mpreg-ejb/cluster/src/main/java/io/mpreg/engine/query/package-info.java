/**
 * The monitor's questions to all members: timelines, searches, figures and alerts, filtered by the
 * asker's permissions. The node's clients and the federation use them. Start at {@link
 * io.mpreg.engine.query.MonitorQueries}.
 */
@NullMarked
package io.mpreg.engine.query;

import org.jspecify.annotations.NullMarked;
