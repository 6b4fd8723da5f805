/**
 * The export, comparison and import of the definitions of a cluster as one file. REST, backups and
 * the start of a node use it. Start at {@link io.mpreg.engine.definitions.NodeDefinitions}.
 */
@NullMarked
package io.mpreg.engine.definitions;

import org.jspecify.annotations.NullMarked;
