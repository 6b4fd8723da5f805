/**
 * The frozen implementation of the topic table: a trie in flat arrays with lock-free reads. The
 * router uses it through {@link io.mpreg.engine.topic.TopicTable}. Start at {@link
 * io.mpreg.engine.topic.table.TrieTable}.
 */
@NullMarked
package io.mpreg.engine.topic.table;

import org.jspecify.annotations.NullMarked;
