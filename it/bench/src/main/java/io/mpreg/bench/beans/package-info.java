/**
 * The workload {@code beans}: records from a bean on one node to a bean on another. The command
 * line runs it. Start with {@link io.mpreg.bench.beans.BeansWorkload}.
 */
@NullMarked
package io.mpreg.bench.beans;

import org.jspecify.annotations.NullMarked;
