/**
 * The rules of a cluster, and their application to names. Every node uses them to decide what
 * leaves. Start at {@link io.mpreg.engine.federation.rule.ExportTable}.
 */
@NullMarked
package io.mpreg.engine.federation.rule;

import org.jspecify.annotations.NullMarked;
