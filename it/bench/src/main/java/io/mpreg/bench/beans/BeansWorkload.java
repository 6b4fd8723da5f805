package io.mpreg.bench.beans;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.report.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The rates and latencies of records from a bean on one node to a bean on another. All subjects run
 * in the same two servers and the same application, and take turns.
 */
public final class BeansWorkload implements Workload {

    private final Path root;

    public BeansWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts =
                options.choices(
                        "parts",
                        "topic",
                        "queue",
                        "call",
                        "cached",
                        "codec",
                        "blocking",
                        "computing",
                        "distant");
        BeanRounds.Plan plan = BeanRounds.Plan.of(options, parts);
        if (!plan.parts().isEmpty()) {
            compare(plan, options, lines);
        }
        // The others need further servers, for which a quick run has no time unless it names them.
        if (options.quick() && !options.settings().containsKey("parts")) {
            return;
        }
        List<String> own = parts.stream().filter(ConsumerParts.NAMES::contains).toList();
        if (!own.isEmpty()) {
            try (ConsumerParts consumers = new ConsumerParts(root, options)) {
                consumers.measure(own, lines);
            }
        }
    }

    private void compare(BeanRounds.Plan plan, Options options, Lines lines) throws Exception {
        List<Subject> subjects = subjects(options, plan.parts(), lines);
        try (BeanServers servers = new BeanServers(root, options, subjects)) {
            lines.progress("starting two servers");
            servers.start();
            Map<Subject, BeanProbe> probes = new EnumMap<>(Subject.class);
            Map<Subject, PeerFacts> peers = new EnumMap<>(Subject.class);
            for (Subject subject : subjects) {
                BeanProbe probe =
                        new BeanProbe(subject.transport(), servers.sender(), servers.receiver());
                probe.start();
                probes.put(subject, probe);
                if (subject != Subject.MPREG) {
                    peers.put(subject, subject.facts(root, servers.sender().product()));
                }
            }
            new BeanRounds(servers, probes, peers, plan, lines).run();
        }
    }

    private List<Subject> subjects(Options options, List<Part> parts, Lines lines)
            throws IOException, InterruptedException {
        List<Subject> subjects = new ArrayList<>(List.of(Subject.MPREG));
        for (Subject peer :
                List.of(Subject.HAZELCAST, Subject.INFINISPAN, Subject.VERTX, Subject.BROKER)) {
            if (!options.measures(peer.label()) || parts.stream().noneMatch(peer::has)) {
                continue;
            }
            if (peer.isLibrary() && new PeerLibrary(root, peer.label()).files().isEmpty()) {
                lines.skipped(peer.label(), "Maven cannot fetch it");
            } else {
                subjects.add(peer);
            }
        }
        return subjects;
    }
}
