/**
 * The grammars of topics, patterns, queue names, region names and versions. The node validates
 * requests with them, and the CDI integration validates annotations. Start at {@link
 * io.mpreg.wire.name.TopicGrammar}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.name;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
