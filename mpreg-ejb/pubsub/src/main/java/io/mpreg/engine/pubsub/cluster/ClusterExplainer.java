package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.ExplainQuery;
import io.mpreg.engine.pubsub.cluster.protocol.ExplainQuery.Line;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.OtherNodes;
import io.mpreg.engine.pubsub.persistent.NameReceiver;
import io.mpreg.engine.route.UnifiedRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a route through the cluster. This node's router decides which nodes get the message, and
 * each node names its own receivers. A silent node is shown by its catalog entries. Queues and
 * persistent names are listed from this node's definitions alone, since it sends to them by name.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ClusterExplainer {
    private final TopicPeers peers;
    private final UnifiedRouter router;
    private final RemoteInterests interests;

    ClusterExplainer(TopicPeers peers, UnifiedRouter router, RemoteInterests interests) {
        this.peers = peers;
        this.router = router;
        this.interests = interests;
        peers.questions.answer(
                TopicQuestions.EXPLAIN,
                query -> withoutNames(withoutQueues(lines(local(query), peers.self))));
    }

    private Explanation local(ExplainQuery query) {
        return router.explainLocally(query.topic(), query.kind(), query.guarantee());
    }

    private static List<Line> lines(Explanation all, Member of) {
        return Stream.concat(
                        all.receivers().stream()
                                .filter(one -> one.node().equals(of.node()))
                                .map(
                                        one ->
                                                new Line(
                                                        true,
                                                        one.system(),
                                                        one.id(),
                                                        one.pattern(),
                                                        one.why())),
                        all.excluded().stream()
                                .filter(one -> one.node().equals(of.node()))
                                .map(
                                        one ->
                                                new Line(
                                                        false,
                                                        one.system(),
                                                        one.id(),
                                                        one.pattern(),
                                                        one.reason())))
                .toList();
    }

    private static List<Line> withoutQueues(List<Line> lines) {
        return lines.stream().filter(line -> line.system() != MpregSystem.QUEUE).toList();
    }

    private static List<Line> withoutNames(List<Line> lines) {
        return lines.stream().filter(line -> !line.text().contains(NameReceiver.REMARK)).toList();
    }

    Explanation explain(ExplainQuery query) {
        List<Member> others = peers.others();
        Map<String, List<Line>> answers =
                peers.questions
                        .await(peers.questions.askOthers(TopicQuestions.EXPLAIN, query))
                        .byNode();
        Explanation here = local(query);
        Draft draft = new Draft(query);
        lines(here, peers.self).forEach(line -> draft.add(peers.self, line, "", ""));
        for (Member member : others) {
            draft.addOther(member, lines(here, member), answers.get(member.node()));
        }
        for (Explanation.Receiver one : here.receivers()) {
            if (one.system() == MpregSystem.QUEUE && peers.cluster.member(one.node()).isEmpty()) {
                draft.excluded.add(
                        new Explanation.Exclusion(
                                one.system(),
                                one.id(),
                                one.node(),
                                one.cluster(),
                                one.pattern(),
                                "its node is away, so the message is refused or parked"));
            }
        }
        here.excluded().stream()
                .filter(
                        one ->
                                one.system() == MpregSystem.QUEUE
                                        && peers.cluster.member(one.node()).isEmpty())
                .forEach(draft.excluded::add);
        List<String> path =
                Stream.concat(
                                Stream.of(peers.self.node()),
                                draft.receivers.stream().map(Explanation.Receiver::node))
                        .distinct()
                        .toList();
        return new Explanation(
                here.topic(),
                draft.receivers,
                draft.excluded,
                path,
                here.estimatedLatencyMs(),
                here.policy());
    }

    /** The lines of one explanation. */
    private final class Draft {
        final List<Explanation.Receiver> receivers = new ArrayList<>();
        final List<Explanation.Exclusion> excluded = new ArrayList<>();
        private final ExplainQuery query;

        Draft(ExplainQuery query) {
            this.query = query;
        }

        /**
         * Adds the lines of another member.
         *
         * @param known its lines by this node's catalog and definitions
         * @param answer null if it is silent
         */
        void addOther(Member member, List<Line> known, @Nullable List<Line> answer) {
            List<Line> entries = withoutQueues(known);
            peers.unanswered.add(answer == null ? 1 : 0);
            for (Line line : known) {
                if (line.system() == MpregSystem.QUEUE) {
                    add(member, line, "", answer == null ? "; its node does not answer" : "");
                }
            }
            String remark =
                    answer == null ? "; from the catalog, because the node does not answer" : "";
            for (Line line : answer == null ? entries.stream().distinct().toList() : answer) {
                add(member, line, obstacle(line, entries), remark);
            }
        }

        void add(Member node, Line line, String obstacle, String remark) {
            String cluster = peers.shared.node.cluster();
            if (!line.receives() || !obstacle.isEmpty()) {
                excluded.add(
                        new Explanation.Exclusion(
                                line.system(),
                                line.id(),
                                node.node(),
                                cluster,
                                line.pattern(),
                                (line.receives() ? obstacle : line.text()) + remark));
                return;
            }
            String why =
                    node.equals(peers.self)
                            ? line.text()
                            : line.text()
                                    .replace(
                                            "reached here",
                                            "reached by way of [" + node.node() + "]");
            boolean group =
                    (line.system() == MpregSystem.PUBSUB || line.system() == MpregSystem.RPC)
                            && interests.group(line.id()) != null;
            receivers.add(
                    new Explanation.Receiver(
                            line.system(),
                            line.id(),
                            node.node(),
                            cluster,
                            line.pattern(),
                            why
                                    + (group
                                            ? "; one member of the group in the cluster gets it"
                                            : "")
                                    + remark));
        }

        /**
         * Returns the reason why this node does not send to a receiver of another; empty if it
         * does.
         */
        String obstacle(Line line, List<Line> entries) {
            if (!OtherNodes.travels(query.topic())) {
                return "each node publishes this event for its own receivers";
            }
            if (line.system() == MpregSystem.CACHE
                    && query.topic().value().startsWith("mpreg.cache.")) {
                return "a cache rule hears only the cache of its own node";
            }
            if (entries.stream().anyMatch(Line::receives)) {
                return "";
            }
            return entries.stream()
                    .map(Line::text)
                    .findFirst()
                    .orElse("this node has not heard of its interest yet");
        }
    }
}
