package io.mpreg.engine.registry.member;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.state.RegistryQuestions;
import io.mpreg.wire.form.Nothing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An operator's decisions about nodes that are gone for good.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RegistryRepair {

    private final RegistryMember member;
    private final RegistryContext context;

    public RegistryRepair(RegistryMember member) {
        this.member = member;
        this.context = member.context;
        context.cluster
                .questions()
                .answerLater(
                        RegistryQuestions.RECOVER,
                        (from, nothing) ->
                                CompletableFuture.completedFuture(nothing)
                                        .thenComposeAsync(turn -> recoverHere(), context::inLoop));
    }

    private CompletableFuture<Nothing> recoverHere() {
        return member.follower.chosen().isPresent()
                ? CompletableFuture.completedFuture(Nothing.VALUE)
                : context.cluster
                        .witness()
                        .prepareRecovery()
                        .thenComposeAsync(revoked -> member.founding.recover(), context::inLoop)
                        .thenApply(done -> Nothing.VALUE);
    }

    /** Returns the member from whose copy a recovery would go on; empty if none is needed. */
    public Optional<Member> source() {
        Neighbours neighbours = member.neighbours();
        return member.follower.chosen().isPresent() || mayElect()
                ? Optional.empty()
                : neighbours.bestCopy().or(() -> neighbours.view().stream().findFirst());
    }

    private boolean mayElect() {
        return member.founding.hasMajority()
                && context.lineage()
                        .filter(mine -> context.groups.directory().isStuck(mine.group()))
                        .isEmpty();
    }

    /** Returns the nodes whose changes a recovery would miss until they return. */
    public List<String> absent() {
        return context.lineage().isEmpty()
                ? context.cluster.discovery().missing()
                : member.founding.absent();
    }

    /**
     * Continues the registry from the best copy if that is needed, and completes when this node is
     * current.
     */
    public CompletableFuture<?> recover() {
        return source().map(best -> context.ask(best, RegistryQuestions.RECOVER, Nothing.VALUE))
                .orElseGet(() -> CompletableFuture.completedFuture(Nothing.VALUE))
                .thenCompose(
                        begun ->
                                context.workers.until(
                                        this::isRecovered, RegistryQuestions.RECOVER.timeout()))
                .thenAccept(
                        current -> {
                            if (!current) {
                                throw member.currency.refusal();
                            }
                        });
    }

    private boolean isRecovered() {
        return member.leader().isPresent() && member.currency.missesNothing();
    }

    /**
     * Recovers the registry if a node that is to be forgotten is the only one that it waits for.
     */
    public CompletableFuture<?> recoverWithout(String node) {
        return source().isPresent() && absent().equals(List.of(node))
                ? recover()
                : CompletableFuture.completedFuture(true);
    }
}
