/**
 * The command {@code it/bench/bench report}, which makes the figures of the manual from stored
 * lines. Maintainers run it after they have measured. Start with {@code ReportCommand}.
 */
@NullMarked
package io.mpreg.bench.page;

import org.jspecify.annotations.NullMarked;
