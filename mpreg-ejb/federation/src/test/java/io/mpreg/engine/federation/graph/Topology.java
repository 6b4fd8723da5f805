package io.mpreg.engine.federation.graph;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** The shapes of simulated federations, whose clusters are named c0, c1 and so on. */
public enum Topology {
    RING,
    HUB,
    /** A ring with a random chord at each cluster. */
    MESH;

    /** Returns the links, each as its two clusters. */
    public List<List<String>> links(int clusters, Random random) {
        Set<List<String>> links = new LinkedHashSet<>();
        for (int i = 0; i < clusters; i++) {
            add(links, i, this == HUB ? 0 : (i + 1) % clusters);
            if (this == MESH) {
                add(links, i, random.nextInt(clusters));
            }
        }
        return List.copyOf(links);
    }

    private static void add(Set<List<String>> links, int one, int other) {
        if (one != other) {
            links.add(List.of("c" + Math.min(one, other), "c" + Math.max(one, other)));
        }
    }
}
