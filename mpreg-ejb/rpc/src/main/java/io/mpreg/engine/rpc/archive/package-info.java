/**
 * The ended workflows beyond the latest ones, in compressed blocks on disk. A store of workflows
 * keeps their ids and results here for their whole time, with a few bytes of heap each. Start at
 * {@link io.mpreg.engine.rpc.archive.ResultArchive}.
 */
@NullMarked
package io.mpreg.engine.rpc.archive;

import org.jspecify.annotations.NullMarked;
