package io.mpreg.bench;

import io.mpreg.bench.report.Lines;

/** A benchmark or check that the command line can run. */
@FunctionalInterface
public interface Workload {

    /** Measures, and prints a line per result. */
    void measure(Options options, Lines lines) throws Exception;
}
