package io.mpreg.bench.cluster;

import io.mpreg.bench.Options;
import io.mpreg.bench.report.Lines;

/** One measurement on two nodes of a cluster. */
@FunctionalInterface
interface ClusterPart {
    /** Measures with the nodes at two URLs, and prints a line per result. */
    void measure(String first, String second, Options options, Lines lines) throws Exception;
}
