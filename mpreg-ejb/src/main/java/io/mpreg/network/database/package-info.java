/**
 * The node's own tables in a database of the server. The seeds use the look-up and the statements,
 * and the casting vote of a pair uses its table. Start at {@link
 * io.mpreg.network.database.JdbcVoteTable}.
 */
@NullMarked
package io.mpreg.network.database;

import org.jspecify.annotations.NullMarked;
