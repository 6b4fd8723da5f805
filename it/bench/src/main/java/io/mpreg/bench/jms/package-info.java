/**
 * The workload {@code jms}: one application of Jakarta Messaging on MPREG's resource adapter and on
 * the server's own broker. The command {@code bench} runs it. Start with {@link
 * io.mpreg.bench.jms.JmsWorkload}.
 */
@NullMarked
package io.mpreg.bench.jms;

import org.jspecify.annotations.NullMarked;
