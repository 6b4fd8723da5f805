/**
 * The stored forms of submitted requests and the rules that follow from them, without threads or
 * clocks. The package {@code workflow} uses it. Start at {@link
 * io.mpreg.engine.rpc.history.History}.
 */
@NullMarked
package io.mpreg.engine.rpc.history;

import org.jspecify.annotations.NullMarked;
