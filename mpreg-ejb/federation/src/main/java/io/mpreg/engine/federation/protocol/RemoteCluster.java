package io.mpreg.engine.federation.protocol;

import io.mpreg.engine.route.Reach;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * Another cluster as the active gateway describes it to its own nodes.
 *
 * @param path the shortest path from a neighbour to it; empty if it is unreachable
 * @param reliability the share of messages that arrive on that path
 * @param summary its last summary
 */
public record RemoteCluster(
        String name,
        List<String> path,
        double latencyMs,
        double reliability,
        InterestSummary summary) {

    public static RemoteCluster unknown(String name) {
        return new RemoteCluster(name, List.of(), 0, 1, InterestSummary.NONE);
    }

    public boolean isReachable() {
        return !path.isEmpty();
    }

    public RemoteCluster lost() {
        return new RemoteCluster(name, List.of(), latencyMs, reliability, summary.outdated());
    }

    public RemoteCluster with(InterestSummary newer) {
        return new RemoteCluster(name, path, latencyMs, reliability, newer);
    }

    /** Returns its location for the router's policies. Each link costs 1. */
    public Reach reach() {
        List<String> way = isReachable() ? path : List.of(name);
        return new Reach("", name, List.of(), way, latencyMs, way.size(), reliability);
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    out.text(name).texts(path);
                    summary.write(
                            out.number(Double.doubleToLongBits(Math.abs(latencyMs)))
                                    .number(Double.doubleToLongBits(Math.abs(reliability))));
                });
    }

    public static RemoteCluster of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new RemoteCluster(
                in.text(),
                in.list(FederationCodec::id),
                Double.longBitsToDouble(in.number()),
                Double.longBitsToDouble(in.number()),
                InterestSummary.read(in));
    }
}
