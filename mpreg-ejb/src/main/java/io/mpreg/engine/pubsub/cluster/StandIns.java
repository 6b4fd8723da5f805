package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.cluster.protocol.TopicFrames;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.bin.BinaryReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of persistent names whose node is lost. All survivors ask the same member to
 * adopt such a name, and refuse its guaranteed messages until one has. The copies merge when the
 * node returns.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StandIns {
    private static final System.Logger LOG = System.getLogger(StandIns.class.getName());
    private static final String KIND = "persistent-name";
    private static final long RETRY_AFTER_MS = 100;

    private final TopicPeers peers;
    private final Predicate<String> needed;
    private final Function<BinaryReader, CompletableFuture<byte[]>> adoptHere;

    /** The names of each other member; those of a lost one stay until they are adopted. */
    private final Map<Member, Map<String, Name>> names = new ConcurrentHashMap<>();

    /** A persistent name of another member. */
    private static final class Name {
        final String id;
        final byte[] definition;
        final PatternSet patterns;

        Name(byte[] definition) {
            BinaryReader in = TopicFrames.fields(definition);
            this.definition = definition;
            this.id = in.text();
            this.patterns = new PatternSet(TopicFrames.readPatterns(in));
        }
    }

    StandIns(
            TopicPeers peers,
            Predicate<String> needed,
            Function<BinaryReader, CompletableFuture<byte[]>> adoptHere) {
        this.peers = peers;
        this.needed = needed;
        this.adoptHere = adoptHere;
        peers.cluster.catalog().watch(KIND, this::changed);
    }

    /** Asks the others to stand in for a name if this node is lost. */
    void announce(String name, byte[] definition) {
        peers.cluster.catalog().put(KIND, name, definition);
    }

    void withdraw(String name) {
        peers.cluster.catalog().remove(KIND, name);
    }

    /** Refuses a guaranteed message for a name that has lost its node and is not adopted yet. */
    void requireCollected(TopicName topic) {
        names.forEach(
                (owner, all) -> {
                    if (isLost(owner)
                            && all.values().stream()
                                    .anyMatch(name -> name.patterns.matches(topic))) {
                        peers.refused.increment();
                        throw MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "the message on '"
                                        + topic
                                        + "' was not published: node '"
                                        + owner.node()
                                        + "' is lost, and another is taking over its durable names. Publish it again",
                                Map.of("node", owner.node(), "retryAfterMs", RETRY_AFTER_MS));
                    }
                });
    }

    private boolean isLost(Member member) {
        return !peers.cluster.members().contains(member);
    }

    private synchronized void changed(Member owner, String id, byte @Nullable [] definition) {
        Name known = names.getOrDefault(owner, Map.of()).get(id);
        if (definition != null) {
            names.computeIfAbsent(owner, first -> new ConcurrentHashMap<>())
                    .put(id, new Name(definition));
        } else if (known != null && isLost(owner) && !peers.shared.isClosed()) {
            peers.execute(() -> replace(owner, known));
        } else if (known != null) {
            forget(owner, known);
        }
    }

    private synchronized void forget(Member owner, Name name) {
        names.computeIfPresent(
                owner, (same, all) -> all.remove(name.id, name) && all.isEmpty() ? null : all);
    }

    private void replace(Member owner, Name name) {
        if (!needed.test(name.id)) {
            forget(owner, name);
            return;
        }
        List<Member> heirs = new ArrayList<>(peers.cluster.members());
        Collections.rotate(heirs, name.id.hashCode());
        var unused =
                adopt(name, heirs.iterator())
                        .whenComplete(
                                (adopted, failure) -> {
                                    forget(owner, name);
                                    if (failure != null && peers.shared.events.warnings.allows()) {
                                        LOG.log(
                                                System.Logger.Level.WARNING,
                                                "durable name ''{0}'' misses publications until node ''{1}'' returns, because no node can adopt it: {2}",
                                                LogText.of(DurableNames.plain(name.id)),
                                                owner.node(),
                                                LogText.of(Futures.unwrap(failure).getMessage()));
                                    }
                                });
    }

    private CompletableFuture<byte[]> adopt(Name name, Iterator<Member> heirs) {
        Member heir = heirs.next();
        CompletableFuture<byte[]> adopted =
                heir.equals(peers.self)
                        ? CompletableFuture.completedFuture(TopicFrames.fields(name.definition))
                                .thenComposeAsync(adoptHere, peers::execute)
                        : peers.ask(heir, TopicFrames.NAME_ADOPT, name.definition);
        return heirs.hasNext()
                ? adopted.exceptionallyCompose(refused -> adopt(name, heirs))
                : adopted;
    }
}
