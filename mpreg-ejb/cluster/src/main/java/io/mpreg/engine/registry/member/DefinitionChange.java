package io.mpreg.engine.registry.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Proposal;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One change of a definition, from its first attempt to its outcome. Each attempt runs the edit on
 * the present definition, and its write holds only if that is still present. So an attempt whose
 * answer was lost can be repeated.
 *
 * <p><b>Threads.</b> The attempts follow one another, on any thread.
 */
final class DefinitionChange {
    private static final long RETRY_AFTER_MS = 1_000;

    private final RegistryMember member;
    private final RegistryContext context;
    private final DefinitionKey key;
    private final Registry.Edit edit;
    private final boolean forClient;
    private final long id;
    private final long deadline;
    private final CompletableFuture<Registry.Update> outcome = new CompletableFuture<>();

    /** The outcome of a write that may have taken effect. */
    private Registry.@Nullable Update uncertain;

    /** The index that the copy needs before the next attempt. */
    private long awaited;

    private String cause = "";

    DefinitionChange(
            RegistryMember member, DefinitionKey key, Registry.Edit edit, boolean forClient) {
        this.member = member;
        this.context = member.context;
        this.key = key;
        this.edit = edit;
        this.forClient = forClient;
        this.id = context.nextId();
        this.deadline = Deadlines.after(context.now(), context.settings.patience());
    }

    CompletableFuture<Registry.Update> run() {
        attempt();
        return outcome;
    }

    private void attempt() {
        try {
            if (context.isClosed()) {
                throw RegistryContext.stopping();
            }
            Optional<Definition> present = context.copy.find(key);
            Optional<Member> leader = member.follower.leader();
            boolean current = member.currency.missesNothing();
            boolean ready =
                    leader.isPresent()
                            && current
                            && context.copy.agreed().index() >= awaited
                            && context.copy.provisional() == 0;
            if (!ready && forClient && member.currency.actsAlone()) {
                finish(context.copy.edit(key, id, edit));
            } else if (ready || (current && uncertain == null)) {
                runEdit(leader.filter(any -> ready), present);
            } else {
                again();
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private static boolean isSame(Optional<Definition> present, Optional<byte[]> wanted) {
        return Arrays.equals(present.map(Definition::value).orElse(null), wanted.orElse(null));
    }

    private void runEdit(Optional<Member> leader, Optional<Definition> present) {
        Optional<byte[]> wanted = edit.apply(Registry.Edit.checked(present));
        Registry.Update update = new Registry.Update(present, !isSame(present, wanted));
        if (!update.changed() && uncertain == null) {
            // Another node may have made the same change, which does not bind all nodes yet.
            member.barrier().thenRun(() -> finish(update));
        } else if (leader.isEmpty()) {
            again();
        } else {
            // Only the leader can confirm an own write whose answer was lost.
            propose(
                    leader.get(),
                    update.changed() ? write(present, wanted) : Proposal.BARRIER,
                    update);
        }
    }

    private Proposal write(Optional<Definition> present, Optional<byte[]> wanted) {
        Definition known = present.orElseGet(() -> Definition.provisional(id, new byte[0]));
        return wanted.isEmpty()
                ? new Proposal(known.ids(), Map.of())
                : new Proposal(
                        List.of(),
                        Map.of(key, new Definition(known.ids(), known.version(), wanted.get())));
    }

    private void propose(Member leader, Proposal proposal, Registry.Update update) {
        member.propose(leader, proposal)
                .whenComplete(
                        (answer, failure) -> {
                            if (failure != null) {
                                failed(update, Futures.unwrap(failure));
                            } else if (answer.refused().isEmpty()) {
                                awaitCopy(answer.index()).thenRun(() -> finish(update));
                            } else if (update.before().isEmpty() && context.copy.isDeleted(id)) {
                                // An earlier attempt has created it, and it is deleted already.
                                finish(update);
                            } else {
                                awaited = answer.index();
                                cause = "other changes of it keep coming first";
                                if (context.now() < deadline) {
                                    attempt();
                                } else {
                                    again();
                                }
                            }
                        });
    }

    private CompletableFuture<Boolean> awaitCopy(long index) {
        return context.workers.until(
                () -> context.copy.agreed().index() >= index || !member.currency.missesNothing(),
                context.settings.patience());
    }

    private void failed(Registry.Update update, Throwable failure) {
        if (failure instanceof MpregException refused
                && refused.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
            outcome.completeExceptionally(failure);
            return;
        }
        cause = String.valueOf(failure.getMessage());
        uncertain = update.changed() ? update : uncertain;
        again();
    }

    /* An edit that finds nothing to do may be looking at its own earlier write. */
    private void finish(Registry.Update update) {
        Registry.Update earlier = uncertain;
        boolean own =
                !update.changed()
                        && earlier != null
                        && (earlier.before().isPresent()
                                || update.before()
                                        .filter(one -> one.ids().contains(id))
                                        .isPresent());
        outcome.complete(own && earlier != null ? earlier : update);
    }

    private void again() {
        if (context.now() < deadline + RegistryMember.TICK.toMillis()) {
            context.workers.after(Scheduler.POLL, this::attempt);
            return;
        }
        String obstacle = member.currency.obstacle();
        String why =
                !obstacle.isEmpty()
                        ? "node '" + context.self() + "' is not current: " + obstacle
                        : !cause.isEmpty()
                                ? cause
                                : "the registry has no leader; start the nodes "
                                        + member.currency.away()
                                        + ", or set mpreg.cluster.without-majority=serve";
        outcome.completeExceptionally(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the "
                                + key.kind()
                                + " '"
                                + key.key().substring(key.key().indexOf('\n') + 1)
                                + "' cannot be created, changed or deleted now: "
                                + why
                                + (uncertain == null
                                        ? ""
                                        : ". The request may or may not have taken effect"),
                        Map.of(
                                "node",
                                context.self(),
                                "uncertain",
                                uncertain != null,
                                "retryAfterMs",
                                RETRY_AFTER_MS)));
    }
}
