/**
 * The grammars of topics, patterns, queue names, region names and versions. The node validates
 * requests with them, and the CDI integration validates annotations. Start at {@link
 * io.mpreg.wire.name.TopicGrammar}.
 */
@NullMarked
package io.mpreg.wire.name;

import org.jspecify.annotations.NullMarked;
