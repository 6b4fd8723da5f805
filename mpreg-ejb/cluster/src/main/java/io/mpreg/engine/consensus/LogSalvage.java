package io.mpreg.engine.consensus;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.consensus.log.DamagedLog;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.LogOutline;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.raft.ConsensusProtocol;
import io.mpreg.engine.consensus.raft.ReplicaHost;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.wire.form.FieldTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Completes the last replica of a group from the stores that the other nodes have set aside. They
 * have confirmed entries without it, and damage seldom hits the same entry twice.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LogSalvage {

    private record WantedEntry(long token, long index) {}

    /** A damaged log and its node. */
    private record Source(Member member, LogOutline outline) {}

    /**
     * The time for which the scan of a store serves further questions, of which the first may time
     * out.
     */
    private static final Duration SCAN_LIFE = Duration.ofMinutes(1);

    private static final MemberQuestion<String, Boolean> SALVAGE =
            ConsensusProtocol.question(
                    FrameType.REPLICA_SALVAGE,
                    BodyCodec.of(FieldTypes.TEXT),
                    BodyCodec.of(FieldTypes.FLAG));
    private static final MemberQuestion<String, List<LogOutline>> OUTLINES =
            ConsensusProtocol.question(
                    FrameType.REPLICA_OUTLINES,
                    BodyCodec.of(FieldTypes.TEXT),
                    BodyCodec.listOf(LogOutline.class));
    private static final MemberQuestion<WantedEntry, List<EntryContent>> ENTRY =
            ConsensusProtocol.question(
                            FrameType.REPLICA_ENTRY,
                            BodyCodec.of(WantedEntry.class),
                            BodyCodec.<List<EntryContent>>binary(
                                    (found, out) -> out.list(found, EntryContent::write),
                                    in -> in.list(EntryContent::read)))
                    .in(Lane.BULK);

    private final ReplicaHost host;
    private final Questions questions;
    private final ReplicaDisk disk;
    private final HostedReplicas replicas;
    private final GroupDirectory directory;

    // Guarded by this.
    private @Nullable CompletableFuture<List<DamagedLog>> scan;

    LogSalvage(
            ReplicaHost host, ReplicaDisk disk, HostedReplicas replicas, GroupDirectory directory) {
        this.host = host;
        this.questions = host.cluster().questions();
        this.disk = disk;
        this.replicas = replicas;
        this.directory = directory;
    }

    /**
     * Adds what can be read to a member's replica, and returns whether it then has all that the
     * damaged stores had. It blocks.
     */
    public boolean complete(Member survivor, String group) {
        return damaged().isEmpty() || questions.await(questions.ask(survivor, SALVAGE, group));
    }

    private List<Member> damaged() {
        return host.cluster().members().stream()
                .filter(member -> directory.has(member, GroupDirectory.Mark.SET_ASIDE, ""))
                .toList();
    }

    /** Answers the members from now on. */
    void serve() {
        questions.answer(SALVAGE, this::completeHere);
        questions.answerLater(
                OUTLINES,
                (from, group) ->
                        scan().thenApplyAsync(
                                        logs ->
                                                logs.stream()
                                                        .filter(log -> log.group().equals(group))
                                                        .map(DamagedLog::outline)
                                                        .toList(),
                                        questions.workers()));
        questions.answerLater(
                ENTRY,
                (from, wanted) ->
                        scan().thenApplyAsync(
                                        logs ->
                                                logs.stream()
                                                        .filter(log -> log.token() == wanted.token)
                                                        .flatMap(
                                                                log ->
                                                                        log
                                                                                .entry(wanted.index)
                                                                                .stream())
                                                        .toList(),
                                        questions.workers()));
    }

    private synchronized CompletableFuture<List<DamagedLog>> scan() {
        if (scan == null) {
            scan =
                    CompletableFuture.supplyAsync(
                                    () ->
                                            disk.setAsideRecords().stream()
                                                    .flatMap(
                                                            store ->
                                                                    DamagedLog.read(store).stream())
                                                    .toList(),
                                    questions.workers())
                            .whenComplete(
                                    (logs, failure) ->
                                            host.platform()
                                                    .timers()
                                                    .schedule(SCAN_LIFE, this::forgetScan));
        }
        return scan;
    }

    private synchronized void forgetScan() {
        scan = null;
    }

    private boolean completeHere(String group) {
        List<Source> sources = new ArrayList<>();
        for (Member member : damaged()) {
            questions
                    .await(questions.ask(member, OUTLINES, group))
                    .forEach(outline -> sources.add(new Source(member, outline)));
        }
        AtomicBoolean whole = new AtomicBoolean(true);
        if (!sources.isEmpty()) {
            questions.await(
                    replicas.edit(
                            group,
                            log -> {
                                whole.set(extend(log, sources));
                                log.flush();
                            }));
        }
        return whole.get();
    }

    private boolean extend(ReplicaLog log, List<Source> sources) {
        Map<Long, Integer> lacking =
                LogOutline.of(log)
                        .lacking(sources.stream().map(Source::outline).toList())
                        .orElse(null);
        if (lacking == null) {
            return false;
        }
        for (Map.Entry<Long, Integer> entry : lacking.entrySet()) {
            int term = entry.getValue();
            Optional<EntryContent> content = fetch(sources, entry.getKey(), term);
            if (content.isEmpty()) {
                return false;
            }
            if (term > log.vote().term()) {
                log.saveVote(new ReplicaLog.Vote(term, List.of(), log.vote().clockOffset()));
            }
            if (entry.getKey() <= log.lastIndex()) {
                log.truncateFrom(entry.getKey());
            }
            log.append(entry.getKey(), term, new EntryHandle(content.get()));
        }
        return sources.stream().allMatch(source -> source.outline.snapshot() <= log.lastIndex());
    }

    private Optional<EntryContent> fetch(List<Source> sources, long index, int term) {
        return sources.stream()
                .filter(source -> source.outline.termAt(index) == term)
                .flatMap(
                        source ->
                                questions
                                        .await(
                                                questions.ask(
                                                        source.member,
                                                        ENTRY,
                                                        new WantedEntry(
                                                                source.outline.token(), index)))
                                        .stream())
                .findFirst();
    }
}
